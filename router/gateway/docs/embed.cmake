# cmake -DIN=client/manual/reference/reasons.md -DOUT=FILE.c -P embed.cmake writes the page as the C string reasons_markdown.
file(READ ${IN} hex HEX)
string(REGEX REPLACE "(..)" "0x\\1," bytes "${hex}")
file(WRITE ${OUT} "#include \"router/gateway/docs/page.h\"\n\nconst unsigned char reasons_markdown[] = {${bytes}0};\n")
