"""Makes an installed Assize independent of all libraries and fonts of a machine, except glibc.

    PREFIX/lib            the libraries, found by paths relative to the files that need them
    PREFIX/lib/graphviz   its plugins and their list; Graphviz looks for them beside its library
    PREFIX/lib/fonts      the font of pictures (fonts.c)

No environment variable is involved, so a program that Assize starts is not affected.
"""

import os
import re
import shutil
import subprocess
from pathlib import Path

# The renderer of SVG, the two layouts, and the plugin that measures text and renders PNG and PDF.
PLUGINS = ["core", "dot_layout", "neato_layout", "pango"]
FONTS = [Path("/usr/share/fonts/truetype/dejavu", name)
         for name in ("DejaVuSans.ttf", "DejaVuSans-Bold.ttf")]
GLIBC = "libc6"
# A GCC that is newer than Debian's brings its own copies of these, under the same licence.
GCC_RUNTIME = {"libgcc_s.so.1": "libgcc-s1", "libstdc++.so.6": "libstdc++6"}


def run(*command: str | Path) -> str:
    """Returns all that the command prints. If it fails, the exception has that text."""
    return subprocess.check_output(command, stderr=subprocess.STDOUT, text=True)


def needed_libraries(*files: Path) -> list[Path]:
    """Returns all libraries that the files load, each by the name under which it is needed."""
    return sorted({Path(path) for path in re.findall(r"=> (/\S+)", run("ldd", *files))})


def owners(files: list[Path]) -> dict[Path, str]:
    """Returns the Debian package of each file. Fails if one has none: its licence is unknown."""
    # /lib is a link to /usr/lib, and dpkg knows a file by only one of its two paths.
    real = {file: str(file.resolve()).removeprefix("/usr") for file in files}
    paths = [prefix + path for path in real.values() for prefix in ("", "/usr")]
    found = subprocess.run(["dpkg-query", "--search", *paths], capture_output=True, text=True)
    packages = {path: name for name, path in
                re.findall(r"^([^: ]+)(?::\w+)?: (?:/usr)?(/.*)$", found.stdout, re.M)}
    packages = {real[file]: GCC_RUNTIME[file.name] for file in files
                if file.name in GCC_RUNTIME} | packages
    if unknown := [str(file) for file in files if real[file] not in packages]:
        raise OSError(f"cannot bundle {', '.join(unknown)}: expected files of Debian packages")
    return {file: packages[real[file]] for file in files}


def copy_licences(packages: list[str], folder: Path):
    folder.mkdir(exist_ok=True)
    for package in packages:
        shutil.copy(f"/usr/share/doc/{package}/copyright", folder / package)
    # These notices refer to Debian's copies of the usual licences.
    shutil.copytree("/usr/share/common-licenses", folder / "common-licenses")
    sources = run("dpkg-query", "--show", "--showformat",
                  "${Package}: apt-get source ${source:Package}=${source:Version}\n", *packages)
    (folder / "SOURCES").write_text(
        f"The files in lib/ are those of these packages, with other search paths:\n\n{sources}\n"
        "libgcc_s and libstdc++ can come from a newer release of GCC: https://gcc.gnu.org/\n")


def bundle(prefix: Path):
    program, lib = prefix / "bin/assize", prefix / "lib"
    graphviz = next(each.parent / "graphviz" for each in needed_libraries(program)
                    if each.name.startswith("libgvc."))
    # The list has one block for each plugin, which begins with the name of its file.
    config = next(graphviz.glob("config*"))
    blocks = dict(re.findall(rf"^(libgvplugin_(?:{'|'.join(PLUGINS)})\.\S+)(.*?^\}}\n)",
                             config.read_text(), re.M | re.S))
    plugins = [graphviz / name for name in blocks]
    packages = owners(needed_libraries(program, *plugins) + plugins + FONTS)
    packages = {file: package for file, package in packages.items() if package != GLIBC}

    for file in packages:
        folder = lib / ("graphviz" if file in plugins else "fonts" if file in FONTS else "")
        folder.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, folder)
        if file.name in GCC_RUNTIME:  # A GCC that was built from source has debug information.
            run("strip", "--strip-unneeded", folder / file.name)
    (lib / "graphviz" / config.name).write_text("".join(map("".join, blocks.items())))
    copy_licences(sorted(set(packages.values())), prefix / "share/doc/assize/licenses")

    fonts = lib / "libassize_fonts.so"
    run("gcc", "-shared", "-fPIC", "-Os", "-s", Path(__file__).with_name("fonts.c"),
        "-lfontconfig", "-o", fonts)
    run("patchelf", "--add-needed", fonts.name, *lib.glob("graphviz/libgvplugin_pango.*"))
    for file in [program, *lib.rglob("*.so*")]:
        # Unlike RUNPATH, RPATH has precedence over a user's LD_LIBRARY_PATH.
        run("patchelf", "--force-rpath", "--set-rpath",
            "$ORIGIN/" + os.path.relpath(lib, file.parent), file)
