// Makes the fontconfig inside the wheel use the fonts of the wheel. The dynamic linker loads this
// library with Graphviz's plugin for text. FONTCONFIG_FILE would do the same, but the programs that
// Assize starts would inherit it.

#define _GNU_SOURCE
#include <dlfcn.h>
#include <fontconfig/fontconfig.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

__attribute__((constructor)) static void use_bundled_fonts(void) {
    Dl_info library;
    dladdr(use_bundled_fonts, &library);
    const char* path = library.dli_fname;
    char fonts[PATH_MAX];
    snprintf(fonts, sizeof fonts, "%.*s/fonts", (int)(strrchr(path, '/') - path), path);

    FcConfig* config = FcConfigCreate();
    FcConfigAppFontAddDir(config, (const FcChar8*)fonts);
    FcConfigSetCurrent(config);
}
