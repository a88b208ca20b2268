// Makes the fontconfig inside the wheel use the fonts of the wheel. The dynamic linker loads this
// library with Graphviz's plugin for text. FONTCONFIG_FILE would do the same, but the programs that
// Assize starts would inherit it.

#include <dlfcn.h>
#include <fontconfig/fontconfig.h>

#include <string>

__attribute__((constructor)) static void use_bundled_fonts() {
    Dl_info library{};
    dladdr(reinterpret_cast<void*>(&use_bundled_fonts), &library);
    const std::string path = library.dli_fname;
    const std::string fonts = path.substr(0, path.rfind('/')) + "/fonts";

    FcConfig* config = FcConfigCreate();
    FcConfigAppFontAddDir(config, reinterpret_cast<const FcChar8*>(fonts.c_str()));
    FcConfigSetCurrent(config);
}
