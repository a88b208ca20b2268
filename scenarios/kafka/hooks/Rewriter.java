import static org.objectweb.asm.Opcodes.*;

import java.io.*;
import java.nio.file.*;
import java.time.LocalDateTime;
import java.util.*;
import java.util.regex.*;
import java.util.zip.*;
import org.jacoco.core.instr.Instrumenter;
import org.objectweb.asm.*;
import org.objectweb.asm.tree.*;

/**
 * Copies Kafka's jars to the folder jars, and adds the calls of Hooks to their classes.
 * The arguments are "stalls" or "coverage", and the jars. It also writes two tables:
 * places.tsv has the class, method, line and kind of each place, in the order of their numbers;
 * probes.tsv has JaCoCo's id, the name, the first probe and the number of probes of each class.
 */
public final class Rewriter {
    /** Matches generated code, other libraries, and the metrics, whose locks guard no state of Kafka. */
    static final Pattern SKIPPED = Pattern.compile(
        "(META-INF/|module-info|.*(/shaded/|/common/message/|JsonConverter|/metrics/)).*");
    private static final Pattern LOCK = Pattern.compile(
        "java/util/concurrent/locks/.*\\.(lock|lockInterruptibly|tryLock)"
        + "|.*/(CoreUtils\\$?|LockUtils)\\.in(Read|Write)?Lock");
    private static final Pattern HAND_OVER = Pattern.compile(
        ".*(Executor|ExecutorService|Scheduler)\\.(execute|submit|schedule|scheduleOnce)"
        + "|java/util/concurrent/.*(Queue|Deque)\\.(add|addFirst|offer|put)"
        + "|.*(CompletableFuture|KafkaFutureImpl)\\.complete(Exceptionally)?"
        + "|.*EventQueue\\.(append|appendWithDeadline|prepend|enqueue)");
    /** Matches the methods that javac and scalac generate for a lambda. */
    private static final Pattern LAMBDA = Pattern.compile("(?:lambda|\\$anonfun)\\$([^$]+)\\$.*");

    private static final List<String> places = new ArrayList<>();
    private static final Map<String, String> probedClasses = new TreeMap<>();
    private static int firstProbe, probes;

    public static void main(String[] arguments) throws IOException {
        Files.createDirectories(Path.of("jars"));
        for (String jar : List.of(arguments).subList(1, arguments.length))
            copy(Path.of(jar), arguments[0].equals("coverage"));
        if (places.size() > Hooks.MAX_PLACES || probes > Hooks.MAX_PROBES)
            throw new IOException("too much code: " + places.size() + " places, " + probes + " probes");
        Files.write(Path.of("places.tsv"), places);
        Files.write(Path.of("probes.tsv"), probedClasses.values());
    }

    private static void copy(Path jar, boolean hasProbes) throws IOException {
        try (var from = new ZipFile(jar.toFile());
             var to = new ZipOutputStream(new BufferedOutputStream(
                 Files.newOutputStream(Path.of("jars").resolve(jar.getFileName()))))) {
            for (ZipEntry entry : Collections.list(from.entries())) {
                byte[] bytes = from.getInputStream(entry).readAllBytes();
                if (entry.getName().endsWith(".class") && !SKIPPED.matcher(entry.getName()).matches())
                    bytes = rewrite(bytes, hasProbes);
                add(to, entry.getName(), bytes);
            }
            // Every JVM has this jar.
            if (jar.getFileName().toString().startsWith("kafka-clients"))
                add(to, "Hooks.class", Rewriter.class.getResourceAsStream("Hooks.class").readAllBytes());
        }
    }

    /** Writes the same bytes on every machine, because the jars are an input of each run. */
    private static void add(ZipOutputStream jar, String name, byte[] bytes) throws IOException {
        var entry = new ZipEntry(name);
        var sum = new CRC32();
        sum.update(bytes);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(bytes.length);
        entry.setCrc(sum.getValue());
        entry.setTimeLocal(LocalDateTime.of(2001, 1, 1, 0, 0));
        jar.putNextEntry(entry);
        jar.write(bytes);
    }

    private static byte[] rewrite(byte[] bytes, boolean hasProbes) throws IOException {
        int placesBefore = places.size();
        ClassNode type = hasProbes ? withProbes(bytes) : parse(bytes);
        for (MethodNode method : List.copyOf(type.methods)) addPlaces(type, method);
        if (!hasProbes && places.size() == placesBefore) return bytes;
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    private static ClassNode parse(byte[] bytes) {
        var type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        return type;
    }

    /**
     * Lets JaCoCo place its probes, and turns each into a call. JaCoCo would keep the probes in an
     * array, which a method first stores in a variable, and which is lost when the JVM is killed.
     */
    private static ClassNode withProbes(byte[] bytes) throws IOException {
        firstProbe = probes;
        ClassNode type = parse(new Instrumenter((id, name, count, code) -> {
            probedClasses.put(name, id + "\t" + name + "\t" + firstProbe + "\t" + count);
            probes = firstProbe + count;
            code.visitInsn(ACONST_NULL);
            return 1;
        }).instrument(bytes, ""));
        if (probes == firstProbe) return type;
        type.methods.removeIf(method -> method.name.equals("$jacocoInit"));
        // An interface that was compiled for Java 8 gets an initializer that only fills that field.
        type.methods.removeIf(method -> method.name.equals("<clinit>") && (method.access & ACC_SYNTHETIC) != 0);
        type.fields.removeIf(field -> field.name.equals("$jacocoData"));
        for (MethodNode method : type.methods) {
            InsnList code = method.instructions;
            if (code.size() == 0) continue;
            while (code.getFirst().getOpcode() != ASTORE) code.remove(code.getFirst());
            int array = ((VarInsnNode) code.getFirst()).var;
            code.insert(new InsnNode(ACONST_NULL));
            for (AbstractInsnNode load : code.toArray()) {
                if (load.getOpcode() != ALOAD || ((VarInsnNode) load).var != array) continue;
                code.insertBefore(load, call("probe", firstProbe + constantOf(load.getNext())));
                for (int i = 0; i < 3; i++) code.remove(load.getNext());  // The index, true, BASTORE.
                code.remove(load);
            }
        }
        return type;
    }

    private static int constantOf(AbstractInsnNode push) {
        if (push instanceof LdcInsnNode) return (Integer) ((LdcInsnNode) push).cst;
        return push instanceof IntInsnNode ? ((IntInsnNode) push).operand : push.getOpcode() - ICONST_0;
    }

    private static void addPlaces(ClassNode type, MethodNode method) {
        if (method.name.endsWith("$lzycompute")) return;  // Scala's lazy values, mostly loggers.
        InsnList code = method.instructions;
        int firstLine = 0, line = 0;
        for (AbstractInsnNode each : code.toArray()) {
            if (each instanceof LineNumberNode) line = ((LineNumberNode) each).line;
            if (firstLine == 0) firstLine = line;
            String callee = each instanceof MethodInsnNode
                ? ((MethodInsnNode) each).owner + "." + ((MethodInsnNode) each).name : "";
            if (each.getOpcode() == MONITORENTER || LOCK.matcher(callee).matches()) {
                code.insertBefore(each, place(type, method, line, "lock"));
            } else if (HAND_OVER.matcher(callee).matches()) {
                code.insertBefore(each, place(type, method, line, "before_hand_over"));
                code.insert(each, place(type, method, line, "after_hand_over"));
            }
        }
        if ((method.access & ACC_SYNCHRONIZED) != 0 && code.size() > 0)
            wrap(type, method, place(type, method, firstLine, "lock"));
    }

    /** Moves the body of a synchronized method to a new one, so that `hook` precedes the lock. */
    private static void wrap(ClassNode type, MethodNode method, InsnList hook) {
        boolean isStatic = (method.access & ACC_STATIC) != 0;
        var body = new MethodNode(
            ACC_PRIVATE | ACC_SYNTHETIC | method.access & (ACC_STATIC | ACC_SYNCHRONIZED),
            method.name + "$synchronized", method.desc, null, null);
        body.instructions = method.instructions;
        body.tryCatchBlocks = method.tryCatchBlocks;
        type.methods.add(body);
        method.access &= ~ACC_SYNCHRONIZED;
        method.instructions = hook;
        method.tryCatchBlocks = new ArrayList<>();
        method.localVariables = null;
        int variable = 0;
        if (!isStatic) method.visitVarInsn(ALOAD, variable++);
        for (Type parameter : Type.getArgumentTypes(method.desc)) {
            method.visitVarInsn(parameter.getOpcode(ILOAD), variable);
            variable += parameter.getSize();
        }
        method.visitMethodInsn(isStatic ? INVOKESTATIC : INVOKESPECIAL, type.name, body.name, body.desc, false);
        method.visitInsn(Type.getReturnType(method.desc).getOpcode(IRETURN));
    }

    private static InsnList place(ClassNode type, MethodNode method, int line, String kind) {
        Matcher lambda = LAMBDA.matcher(method.name);
        // A plan names what the source has, and scalac appends $ to an object and $1 to a local function.
        places.add(String.join("\t", type.name.replace('/', '.').replaceAll("\\$$", ""),
            (lambda.matches() ? lambda.group(1) : method.name).replaceAll("\\$\\d+$", ""),
            String.valueOf(line), kind));
        return call("visit", places.size() - 1);
    }

    private static InsnList call(String hook, int argument) {
        var code = new InsnList();
        code.add(new LdcInsnNode(argument));
        code.add(new MethodInsnNode(INVOKESTATIC, "Hooks", hook, "(I)V", false));
        return code;
    }
}
