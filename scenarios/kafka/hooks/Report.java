import java.io.*;
import java.nio.file.*;
import java.util.*;
import java.util.zip.*;
import org.jacoco.core.analysis.*;
import org.jacoco.core.data.*;
import org.jacoco.report.*;
import org.jacoco.report.html.HTMLFormatter;
import org.jacoco.report.xml.XMLFormatter;

/**
 * Writes JaCoCo's report to the working folder, with one bundle for each jar. The arguments are the
 * file probes.tsv of Rewriter, and the original jars. The file probes has the character 1 for each
 * probe that was executed. It also writes lines.tsv, with the covered and all lines of each jar.
 */
public final class Report {
    public static void main(String[] arguments) throws IOException {
        var store = new ExecutionDataStore();
        byte[] executed = Files.readAllBytes(Path.of("probes"));
        for (String line : Files.readAllLines(Path.of(arguments[0]))) {
            String[] fields = line.split("\t");
            int first = Integer.parseInt(fields[2]);
            boolean[] probes = new boolean[Integer.parseInt(fields[3])];
            for (int i = 0; i < probes.length; i++)
                probes[i] = first + i < executed.length && executed[first + i] == '1';
            store.put(new ExecutionData(Long.parseLong(fields[0]), fields[1], probes));
        }
        try (var exec = new BufferedOutputStream(new FileOutputStream("jacoco.exec"))) {
            store.accept(new ExecutionDataWriter(exec));
        }
        IReportVisitor report = new MultiReportVisitor(List.of(
            new HTMLFormatter().createVisitor(new FileMultiReportOutput(new File("."))),
            new XMLFormatter().createVisitor(new BufferedOutputStream(new FileOutputStream("jacoco.xml")))));
        report.visitInfo(List.of(), store.getContents());
        IReportGroupVisitor jars = report.visitGroup("Kafka");
        var totals = new ArrayList<String>();
        for (String jar : List.of(arguments).subList(1, arguments.length)) {
            IBundleCoverage bundle = analyse(new File(jar), store);
            jars.visitBundle(bundle, new MultiSourceFileLocator(4));
            ICounter lines = bundle.getLineCounter();
            totals.add(bundle.getName() + "\t" + lines.getCoveredCount() + "\t" + lines.getTotalCount());
        }
        report.visitEnd();
        Files.write(Path.of("lines.tsv"), totals);
    }

    private static IBundleCoverage analyse(File jar, ExecutionDataStore store) throws IOException {
        var builder = new CoverageBuilder();
        var analyzer = new Analyzer(store, builder);
        try (var zip = new ZipFile(jar)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().endsWith(".class") && !Rewriter.SKIPPED.matcher(entry.getName()).matches())
                    analyzer.analyzeClass(zip.getInputStream(entry), entry.getName());
            }
        }
        return builder.getBundle(jar.getName().replaceAll("\\.jar$", ""));
    }
}
