/* Walk the structure tree of a tagged PDF straight from the bytes of the file.

A dense table has thousands of elements, and fetching each one through qpdf takes longer than reading its page. This is
the walk of `_TreeReader` in `tagtree.py` for trees that are written in the usual way. At anything else (a missing
object, a value of the wrong type, a cycle) it gives up, and Python reads the whole tree. */

#include "common.h"

enum { MAX_DEPTH = 100, MAX_NAMES = 512, MAX_DIGITS = 10, MAX_ROWSPAN = 1000, MAX_COLSPAN = 200 };
enum { MAX_PASSES = 16 }; /* over all input: elements that share children could otherwise take exponential time */
enum { LEAF = -1 };

/* These six structures are mirrored in `compiled_tagtree.py`. */
typedef struct { const char *at, *end; } Text;
typedef struct { Text text; int64_t number, first; } Stream; /* an object stream, or the file with number 0 */
typedef struct { int64_t number, generation, stream, offset; } XrefEntry;
typedef struct {
    int32_t parent;           /* 0 for the root; elements count from 1 in the order of their nodes */
    int32_t name;             /* index of the structure type in `names`, or LEAF */
    int32_t rowspan_or_page;  /* of an element, or of a leaf */
    int32_t colspan_or_mcid;
    int32_t alt;              /* index of an element's alternative text in `alts`, or -1 */
} Node;
typedef struct { Text value; int64_t number, generation; } Alt; /* an /Alt entry, and the object that has it */
typedef struct {
    Buffer nodes, alts;
    int64_t node_count, alt_count, name_count;
    Text role_map;
    Text names[MAX_NAMES];
} Tree;

typedef struct { Text text; int page; } Object;

typedef struct {
    const XrefEntry *xref; /* sorted by number */
    Object *objects;       /* parallel to `xref` */
    int64_t count, bytes_left, dictionaries_left;
    int elements, failed;
    Tree *tree;
} Walk;

/* The entries of a dictionary that matter here. `at` is NULL for one that is absent. */
typedef struct { Text tree_root, role_map, type, kids, page, attributes, alt, mcid, stream, rowspan, colspan; } Entries;

/* ---- PDF syntax ---- */

static int is_space(char c) { return c == ' ' || (c >= 9 && c <= 13) || c == 0; }

static int is_delimiter(char c) {
    return is_space(c) || c == '/' || c == '<' || c == '>' || c == '[' || c == ']' || c == '(' || c == ')' || c == '%';
}

static int equals(Text token, const char *word) {
    size_t length = strlen(word);
    return (size_t)(token.end - token.at) == length && !memcmp(token.at, word, length);
}

/* The end of the literal string that starts at `at`. Its brackets are balanced or escaped. */
static const char *end_of_string(const char *at, const char *end) {
    for (int64_t open = 0; at < end; at++) {
        if (*at == '\\' && at + 1 < end) at++;
        else if (*at == '(') open++;
        else if (*at == ')' && --open == 0) return at + 1;
    }
    return end;
}

/* Consume a name, number, keyword, string or bracket. The end of the text and comments are failures. */
static Text next_token(Walk *walk, Text *text) {
    const char *at = text->at, *end = text->end;
    while (at < end && is_space(*at)) at++;
    const char *start = at;
    if (at == end || *at == '%' || walk->bytes_left < 0) {
        walk->failed = 1;
    } else if ((*at == '<' || *at == '>') && at + 1 < end && at[1] == *at) {
        at += 2;
    } else if (*at == '<') {
        while (at < end && *at++ != '>') continue;
    } else if (*at == '(') {
        at = end_of_string(at, end);
    } else if (*at++ == '/' || !is_delimiter(*start)) {
        while (at < end && !is_delimiter(*at)) at++;
    }
    walk->bytes_left -= at - text->at;
    text->at = at;
    return (Text){start, at};
}

/* The value of a token that is a natural number, or -1. */
static int64_t natural(Text token) {
    int64_t value = 0;
    if (token.at == token.end || token.end - token.at > MAX_DIGITS) return -1;
    for (const char *at = token.at; at < token.end; at++) {
        if (*at < '0' || *at > '9') return -1;
        value = 10 * value + (*at - '0');
    }
    return value <= INT32_MAX ? value : -1;
}

/* After a number: consume "0 R" and return the generation if the number starts a reference, else return -1. */
static int64_t rest_of_reference(Walk *walk, Text *text) {
    Text ahead = *text;
    int failed = walk->failed;
    int64_t generation = natural(next_token(walk, &ahead));
    if (generation >= 0 && equals(next_token(walk, &ahead), "R")) *text = ahead;
    else generation = -1;
    walk->failed = failed; /* looking ahead may reach the end */
    return generation;
}

/* Consume a whole value and return its text. A closing bracket counts as a value. */
static Text next_value(Walk *walk, Text *text) {
    Text first = next_token(walk, text);
    if (natural(first) >= 0) rest_of_reference(walk, text);
    for (int64_t open = equals(first, "[") || equals(first, "<<"); open > 0 && !walk->failed;) {
        Text token = next_token(walk, text);
        open += (equals(token, "[") || equals(token, "<<")) - (equals(token, "]") || equals(token, ">>"));
    }
    return (Text){first.at, text->at};
}

/* Consume the rest of a dictionary after its "<<". */
static Entries read_entries(Walk *walk, Text *text) {
    Entries entries = {0};
    for (Text key; key = next_token(walk, text), !walk->failed && !equals(key, ">>");) {
        Text value = next_value(walk, text);
        if (walk->failed) break;
        walk->failed = *key.at != '/' || memchr(key.at, '#', key.end - key.at) || strchr(">])", *value.at);
        if (equals(value, "null")) value = (Text){0};
        if (equals(key, "/S")) entries.type = value;
        else if (equals(key, "/K")) entries.kids = value;
        else if (equals(key, "/Pg")) entries.page = value;
        else if (equals(key, "/A")) entries.attributes = value;
        else if (equals(key, "/Alt")) entries.alt = value;
        else if (equals(key, "/MCID")) entries.mcid = value;
        else if (equals(key, "/Stm")) entries.stream = value;
        else if (equals(key, "/RowSpan")) entries.rowspan = value;
        else if (equals(key, "/ColSpan")) entries.colspan = value;
        else if (equals(key, "/StructTreeRoot")) entries.tree_root = value;
        else if (equals(key, "/RoleMap")) entries.role_map = value;
    }
    return entries;
}

/* ---- indirect objects ---- */

/* The index in `xref` of an object, or -1. */
static int64_t find_object(const Walk *walk, int64_t number, int64_t generation) {
    int64_t low = 0, high = walk->count;
    while (low < high) {
        int64_t middle = low + (high - low) / 2;
        if (walk->xref[middle].number < number) low = middle + 1;
        else high = middle;
    }
    return low < walk->count && walk->xref[low].number == number && walk->xref[low].generation == generation ? low : -1;
}

/* If `*value` is a reference, replace it by the text of its object and return the index in `xref`. Else return -1. */
static int64_t resolve(Walk *walk, Text *value) {
    Text text = *value;
    int64_t number = natural(next_token(walk, &text)), generation = number < 0 ? -1 : rest_of_reference(walk, &text);
    if (generation < 0) return -1;
    int64_t index = find_object(walk, number, generation);
    if (index < 0 || !walk->objects[index].text.at) return walk->failed = 1, -1;
    *value = walk->objects[index].text;
    if (walk->xref[index].stream == 0) { /* "12 0 obj" comes first */
        walk->failed |= natural(next_token(walk, value)) != number;
        walk->failed |= natural(next_token(walk, value)) != generation;
        walk->failed |= !equals(next_token(walk, value), "obj");
    }
    return index;
}

static Text from_offset(Text text, int64_t offset) {
    return offset > 0 && offset < text.end - text.at ? (Text){text.at + offset, text.end} : (Text){0};
}

/* Note where the objects of a stream start. An object stream begins with the number and offset of each. */
static void locate_objects(Walk *walk, const Stream *stream) {
    if (stream->number == 0) {
        for (int64_t i = 0; i < walk->count; i++)
            if (walk->xref[i].stream == 0) walk->objects[i].text = from_offset(stream->text, walk->xref[i].offset);
        return;
    }
    Text header = {stream->text.at, from_offset(stream->text, stream->first).at};
    while (header.end && !walk->failed) {
        int64_t number = natural(next_token(walk, &header)), offset = natural(next_token(walk, &header));
        int64_t index = offset < 0 ? -1 : find_object(walk, number, 0);
        if (index >= 0 && walk->xref[index].stream == stream->number) /* else a later revision has replaced it */
            walk->objects[index].text = from_offset(stream->text, stream->first + offset);
    }
    walk->failed = 0; /* that was the end of the header */
}

/* ---- the tree ---- */

static int read_natural(Walk *walk, Text value) {
    resolve(walk, &value);
    int64_t number = natural(next_value(walk, &value));
    walk->failed |= number < 0;
    return (int)number;
}

/* The entries of a value that must be a dictionary. */
static Entries read_dictionary(Walk *walk, Text value) {
    walk->failed |= !value.at;
    if (walk->failed) return (Entries){0};
    resolve(walk, &value);
    walk->failed |= !equals(next_token(walk, &value), "<<");
    return read_entries(walk, &value);
}

/* The PDF page that a /Pg entry refers to, or else the inherited one. */
static int page_of(Walk *walk, Text reference, int inherited) {
    if (!reference.at) return inherited;
    int64_t number = natural(next_token(walk, &reference));
    int64_t index = find_object(walk, number, rest_of_reference(walk, &reference));
    return index >= 0 && walk->objects[index].page ? walk->objects[index].page : inherited;
}

static int name_index(Walk *walk, Text name) {
    Tree *tree = walk->tree;
    for (int i = 0; i < tree->name_count; i++)
        if (tree->names[i].end - tree->names[i].at == name.end - name.at &&
            !memcmp(tree->names[i].at, name.at, name.end - name.at)) return i;
    if (*name.at != '/' || tree->name_count == MAX_NAMES) return walk->failed = 1, 0;
    tree->names[tree->name_count] = name;
    return (int)tree->name_count++;
}

static void add_node(Walk *walk, Node node) {
    Node *nodes = reserve(&walk->tree->nodes, (size_t)walk->tree->node_count + 1, sizeof node);
    if (nodes) nodes[walk->tree->node_count++] = node;
    else walk->failed = 1;
}

static void add_leaf(Walk *walk, int parent, int page, int mcid) {
    if (page) add_node(walk, (Node){parent, LEAF, page, mcid, -1});
}

/* Add the alternative text of the element at `index` in `xref`, and return its index in `alts`. */
static int add_alt(Walk *walk, Text value, int64_t index) {
    Alt *alts = reserve(&walk->tree->alts, (size_t)walk->tree->alt_count + 1, sizeof(Alt));
    if (!alts || index < 0) return walk->failed = 1, -1; /* to decrypt the text, qpdf needs an object to look it up */
    alts[walk->tree->alt_count] = (Alt){value, walk->xref[index].number, walk->xref[index].generation};
    return (int)walk->tree->alt_count++;
}

static void raise_span(Walk *walk, int32_t *span, Text value, int limit) {
    int given = value.at ? read_natural(walk, value) : 1;
    if (given > *span) *span = given < limit ? given : limit;
}

/* Set the spans of an element from its /A entry: a dictionary of attributes, or an array of them. */
static void read_spans(Walk *walk, Text value, Node *element, int in_array) {
    resolve(walk, &value);
    Text first = next_token(walk, &value);
    if (equals(first, "<<")) {
        Entries entries = read_entries(walk, &value);
        raise_span(walk, &element->rowspan_or_page, entries.rowspan, MAX_ROWSPAN);
        raise_span(walk, &element->colspan_or_mcid, entries.colspan, MAX_COLSPAN);
    } else if (equals(first, "[") && !in_array) {
        for (Text item; item = next_value(walk, &value), !walk->failed && !equals(item, "]");)
            read_spans(walk, item, element, 1);
    }
}

static void add_kids(Walk *walk, Text value, int parent, int page, int depth);

/* Add a structure element or a marked-content reference. `index` is its place in `xref`, or -1 if it is inline. */
static void add_dictionary(Walk *walk, const Entries *entries, int64_t index, int parent, int page, int depth) {
    page = page_of(walk, entries->page, page);
    if (entries->type.at) {
        Node element = {parent, name_index(walk, entries->type), 1, 1, -1};
        if (entries->alt.at) element.alt = add_alt(walk, entries->alt, index);
        if (entries->attributes.at) read_spans(walk, entries->attributes, &element, 0);
        add_node(walk, element);
        int number = ++walk->elements;
        if (entries->kids.at) add_kids(walk, entries->kids, number, page, depth + 1);
    } else if (entries->mcid.at && !entries->stream.at) {
        add_leaf(walk, parent, page, read_natural(walk, entries->mcid));
    }
}

/* Add what a /K entry holds: a marked-content id, a dictionary, or an array of these. */
static void add_kids(Walk *walk, Text value, int parent, int page, int depth) {
    walk->failed |= depth > MAX_DEPTH;
    if (walk->failed) return;
    int64_t index = resolve(walk, &value);
    Text first = next_token(walk, &value);
    if (equals(first, "<<")) {
        Entries entries = read_entries(walk, &value);
        walk->failed |= --walk->dictionaries_left < 0;
        if (!walk->failed) add_dictionary(walk, &entries, index, parent, page, depth);
    } else if (equals(first, "[")) {
        for (Text item; item = next_value(walk, &value), !walk->failed && !equals(item, "]");)
            add_kids(walk, item, parent, page, depth + 1);
    } else if (natural(first) >= 0 && rest_of_reference(walk, &value) < 0) {
        add_leaf(walk, parent, page, (int)natural(first));
    } else if (!equals(first, "null")) {
        walk->failed = 1;
    }
}

/* Fill `tree` with the structure tree of the document `catalog`, in order. Return 0 if Python has to read the tree.

`pages` has the object number and generation of each page. The caller must call `free_tree` in either case. */
EXPORT int read_tree(const Text *catalog, const Stream *streams, int64_t stream_count, const XrefEntry *xref,
                     int64_t xref_count, const int64_t *pages, int64_t page_count, int64_t max_dictionaries,
                     Tree *tree) {
    Walk walk = {xref, calloc((size_t)xref_count + 1, sizeof(Object)), xref_count, 0, max_dictionaries, 0, 0, tree};
    if (!walk.objects) return 0;
    walk.bytes_left = MAX_PASSES * (catalog->end - catalog->at);
    for (int64_t i = 0; i < stream_count; i++) {
        walk.bytes_left += MAX_PASSES * (streams[i].text.end - streams[i].text.at);
        locate_objects(&walk, &streams[i]);
    }
    for (int64_t i = 0; i < page_count; i++) {
        int64_t index = find_object(&walk, pages[2 * i], pages[2 * i + 1]);
        if (index >= 0) walk.objects[index].page = (int)i + 1;
    }
    Entries root = read_dictionary(&walk, read_dictionary(&walk, *catalog).tree_root);
    if (root.role_map.at) {
        resolve(&walk, &root.role_map);
        tree->role_map = next_value(&walk, &root.role_map);
    }
    if (root.kids.at) add_kids(&walk, root.kids, 0, 0, 0);
    free(walk.objects);
    return !walk.failed;
}

EXPORT void free_tree(Tree *tree) {
    free(tree->nodes.data);
    free(tree->alts.data);
    tree->nodes = tree->alts = (Buffer){0};
}
