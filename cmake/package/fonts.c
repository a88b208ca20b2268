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
    const int folder_length = (int)(strrchr(path, '/') - path);

    FcConfig* config = FcConfigCreate();
    // For a whole folder, fontconfig would want to write a cache.
    const char* const names[] = {"DejaVuSans.ttf", "DejaVuSans-Bold.ttf"};
    for (size_t i = 0; i < sizeof names / sizeof *names; ++i) {
        char font[PATH_MAX];
        snprintf(font, sizeof font, "%.*s/fonts/%s", folder_length, path, names[i]);
        FcConfigAppFontAddFile(config, (const FcChar8*)font);
    }
    FcConfigSetCurrent(config);
}
