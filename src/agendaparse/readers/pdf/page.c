/* What is drawn on a page, asked for in one call: the walk of `pdfium.py` without Python between its questions.

Runs that are level and shapes, nearly all there are, come out finished. What is out of the ordinary (turned, crowded,
with raised figures, a picture) is only named, and Python reads it object by object. */

#include "pdfium.h"

enum { RULE = 101, AREA = 102, FRAME = 103, DRAWING = 104 }; /* kinds of a finished shape */
enum { BOLD = 1, HIDDEN = 2, LOOSE = 4, ODD = 8, GAPS = 16, AFTER_SPACE = 32 }; /* what is said of a text */

/* The same as in `pdfium.py`, `pieces.py`, `gaps.py` and `raised.py`. */
static const double ASCENT = 0.76, DESCENT = 0.22, RULE_THICKNESS = 2.6, STRAIGHT = 0.6;
static const double LOOSE_BY = 0.3, MOVED = 0.5, HIGH = 0.2, SAME = 0.01, HAIR = 0.15, ICON_SIZE = 60;
enum { MAX_FORM_DEPTH = 8, MAX_SEGMENTS = 4000, COPIES = 4, CORNERS = 6, FONTS = 64 };
static const double MIN_SPACE = 0.15, MAX_CAPITAL_GAP = 0.3; /* these and the next as in `spacing.py` */
enum { MAX_LETTERS_PER_SPACE = 3 };
enum { WIDTHS = 0x2100, WHITE = 0xFFFFFF }; /* widths are cached for code points below WIDTHS */

/* As `page.py` takes it apart. */
typedef struct {
    Box box;
    double baseline, size;
    Handle object, font;
    int32_t kind, container, start, end, colour, stroke, mark, says;
} Record;

typedef struct { Matrix matrix; Handle form; } Container; /* a form XObject; the first is the page itself */
typedef struct { double x, y; } Corner;
typedef struct { Handle owner; int start, end; } Span;     /* of characters; a broken one ends at -1 */

/* Room that is used again for every page: PDFium bears one reader at a time anyway. */
typedef struct { char *at; size_t size; } Room;
static Room records_room, containers_room, corners_room, spans_room, table_room;

static struct {
    Handle characters;
    const uint32_t *letters;
    Matrix upright;
    double width, height;
    Record *records;
    Container *containers;
    Corner *corners; /* of small drawings */
    int count, containers_count, corners_count, seen, most, failed, after_space;
    Span *table; /* spans by owner */
    size_t mask;
    Handle fonts[FONTS];
    int fonts_count;
    struct { double x, y, size; int record; } drawn[COPIES]; /* the texts drawn last */
    int drawn_count;
} page;

static void *room_for(Room *room, size_t count, size_t each) {
    if (count * each > room->size) {
        size_t size = 2 * count * each + 4096;
        char *larger = realloc(room->at, size);
        if (!larger) return NULL;
        room->at = larger, room->size = size;
    }
    return room->at;
}

static int is_white(uint32_t letter) {
    return letter == ' ' || (letter >= 9 && letter <= 13) || (letter >= 0x1c && letter <= 0x1f) || letter == 0x85 ||
           letter == 0xa0 || letter == 0x1680 || (letter >= 0x2000 && letter <= 0x200a) || letter == 0x2028 ||
           letter == 0x2029 || letter == 0x202f || letter == 0x205f || letter == 0x3000;
}

static int is_digit(uint32_t letter) { return letter >= '0' && letter <= '9'; }

static Record *add(Handle object, int kind, int container) {
    Record *records = room_for(&records_room, (size_t)page.count + 1, sizeof(Record));
    if (!records) return page.failed = 1, NULL;
    page.records = records;
    Record *record = memset(&records[page.count++], 0, sizeof(Record));
    record->object = object, record->kind = kind, record->container = container;
    return record;
}

/* ---- characters by text object, as `textpage.py` finds them ---- */

static Span *place_of(Handle owner) {
    size_t at = ((uintptr_t)owner >> 4) * 0x9E3779B1u & page.mask;
    while (page.table[at].owner && page.table[at].owner != owner) at = (at + 1) & page.mask;
    return &page.table[at];
}

static int collect(int count) {
    Span *spans = room_for(&spans_room, (size_t)count + 1, sizeof(Span));
    if (!spans) return 0;
    int found = 0, last = 0;
    for (int at = 0; at < count;) {
        Handle owner = pdfium.character_owner(page.characters, at);
        if (last && page.letters[at] == ' ') { /* a space tells of the object before it too, whosever it is */
            Span *before = &spans[found - 1];
            before->end = before->end == at ? at + 1 : -1;
        }
        if (!owner) { /* made up by PDFium */
            last = 0, at++;
            continue;
        }
        int step = 1;
        while (at + step < count && pdfium.character_owner(page.characters, at + step) == owner) step *= 2;
        int low = at + step / 2, high = at + step < count ? at + step : count;
        while (high - low > 1) {
            int middle = (low + high) / 2;
            if (pdfium.character_owner(page.characters, middle) == owner) low = middle;
            else high = middle;
        }
        spans[found++] = (Span){owner, at, high};
        last = 1, at = high;
    }
    size_t size = 16;
    while (size < 2 * (size_t)found) size *= 2;
    page.mask = size - 1;
    page.table = room_for(&table_room, size, sizeof(Span));
    if (!page.table) return 0;
    memset(page.table, 0, size * sizeof(Span));
    for (int i = 0; i < found; i++) {
        Span *known = place_of(spans[i].owner);
        if (!known->owner) *known = spans[i];
        else known->end = known->end == spans[i].start ? spans[i].end : -1;
    }
    return 1;
}

/* ---- text ---- */

/* The cache of a font's advance widths on this page; 0 stands for a width that has not been fetched. */
static float *widths_of(Handle font) {
    static float widths[FONTS][WIDTHS];
    for (int i = 0; i < page.fonts_count && i < FONTS; i++)
        if (page.fonts[i] == font) return widths[i];
    int slot = page.fonts_count++ % FONTS; /* with more fonts than slots, the oldest is replaced */
    page.fonts[slot] = font;
    return memset(widths[slot], 0, sizeof widths[slot]);
}

/* Whether PDFium may have generated a space inside a word: `without_false_spaces` in `spacing.py` then decides. */
static int has_false_space(const Record *record, int first, int last) {
    int glyphs = 1, generated = 0;
    for (int i = first + 1; i <= last; i++) {
        if (page.letters[i] != ' ') glyphs++;
        else if (pdfium.is_generated(page.characters, i)) {
            float advance[4]; /* left, top, right, bottom */
            double x, y;
            generated++;
            if (!pdfium.get_char_room(page.characters, i - 1, advance)) continue;
            if (!pdfium.get_char_origin(page.characters, i + 1, &x, &y)) continue;
            double end = box_of(&page.upright, advance[0], advance[3], advance[2], advance[1]).x1;
            double widest = page.letters[i - 1] >= 'A' && page.letters[i - 1] <= 'Z' ? MAX_CAPITAL_GAP : MIN_SPACE;
            if (box_of(&page.upright, x, y, x, y).x0 - end < widest * record->size + SAME) return 1;
        }
    }
    return MAX_LETTERS_PER_SPACE * generated >= glyphs;
}

/* Whether a run is so much wider than its letters that there may be more than a word space inside it (GAPS), and whether
   one is so wide, or the run goes back on its line so far, that `gaps.py` has to look (LOOSE). */
static int gaps_in(const Record *record, float *widths, double stretch, int first, int last) {
    double sum = 0, size = record->size, narrowest = 0, widest = 0, left, right, bottom, top;
    if (last <= first) return 0;
    for (int i = first; i <= last; i++) {
        uint32_t letter = page.letters[i];
        float width = letter < WIDTHS ? widths[letter] : 0;
        if (width == 0) {
            pdfium.get_glyph_width(record->font, letter, 1, &width);
            if (letter < WIDTHS) widths[letter] = width;
        }
        sum += width;
    }
    if (record->box.x1 - record->box.x0 - sum * size * stretch <= LOOSE_BY * size) return 0;
    if (!pdfium.get_char_box(page.characters, first, &left, &right, &bottom, &top)) return LOOSE;
    if (box_of(&page.upright, left, bottom, right, top).x0 > record->box.x0 + size) return LOOSE;
    for (int i = first + 1; i < last; i++) {
        if (!is_white(page.letters[i])) continue;
        if (!pdfium.get_char_box(page.characters, i - 1, &left, &right, &bottom, &top)) return LOOSE;
        double end = box_of(&page.upright, left, bottom, right, top).x1;
        while (is_white(page.letters[i])) i++;
        if (!pdfium.get_char_box(page.characters, i, &left, &right, &bottom, &top)) return LOOSE;
        double gap = box_of(&page.upright, left, bottom, right, top).x0 - end;
        narrowest = lesser(narrowest, gap), widest = greater(widest, gap);
    }
    return widest > narrowest + MOVED * size ? LOOSE : GAPS;
}

/* Whether a figure that may be a note's stands high: `raised.py` then looks closer. */
static int may_be_raised(const Record *record, int start, int end) {
    for (int i = start; i < end; i++) {
        uint32_t before = i > start ? page.letters[i - 1] : 0;
        if (!is_digit(page.letters[i]) || is_digit(before) || is_white(before)) continue;
        double left, right, bottom, top;
        if (!pdfium.get_char_box(page.characters, i, &left, &right, &bottom, &top)) continue;
        if (record->baseline - box_of(&page.upright, left, bottom, right, top).bottom >= HIGH * record->size) return 1;
    }
    return 0;
}

/* The box without the spaces at either end, which PDFium counts in; a single letter gets its whole room. */
static void trim(Box *box, int first, int last) {
    float room[4]; /* left, top, right, bottom */
    double left, right, bottom, top;
    if (first == last && pdfium.get_char_room(page.characters, first, room)) {
        Box around = box_of(&page.upright, room[0], room[3], room[2], room[1]);
        box->x0 = around.x0, box->x1 = around.x1;
        return;
    }
    if (!pdfium.get_char_box(page.characters, first, &left, &right, &bottom, &top)) return;
    double x0 = box_of(&page.upright, left, bottom, right, top).x0;
    if (!pdfium.get_char_box(page.characters, last, &left, &right, &bottom, &top)) return;
    double x1 = box_of(&page.upright, left, bottom, right, top).x1;
    if (x0 > box->x0) box->x0 = x0;
    if (x1 < box->x1) box->x1 = x1;
}

/* Whether a text lies off the page, or wholly outside what it is clipped to. */
static int is_out_of_sight(Handle object, const Box *box, const Matrix *container) {
    double left = box->x0 + 1, top = box->top + 1, right = box->x1 - 1, bottom = box->bottom - 1;
    if (right <= 0 || bottom <= 0 || left >= page.width || top >= page.height) return 1;
    Handle clip = pdfium.clip_of(object);
    int paths = clip ? pdfium.count_clip_paths(clip) : 0;
    for (int i = 0; i < paths; i++) {
        int count = pdfium.count_clip_segments(clip, i);
        if (count == 0) return 1;             /* an empty path clips everything away */
        if (count < 4 || count > 6) continue; /* no rectangle: nobody hides text with a drawing */
        float x0, y0, x1, y1;
        pdfium.get_point(pdfium.clip_segment(clip, i, 0), &x0, &y0);
        pdfium.get_point(pdfium.clip_segment(clip, i, 2), &x1, &y1);
        Box seen = box_of(container, x0, y0, x1, y1);
        if (right <= seen.x0 || left >= seen.x1 || bottom <= seen.top || top >= seen.bottom) return 1;
    }
    return 0;
}

static void add_text(Handle object, int container) {
    const Matrix *outer = &page.containers[container].matrix;
    float numbers[6] = {0}, size = 0;
    pdfium.get_matrix(object, numbers);
    Matrix m = compose(numbers, outer);
    const Span *span = place_of(object);
    if (!span->owner) { /* a copy of a word a hair apart, which makes it bold; PDFium has no characters for it */
        for (int i = 0; i < page.drawn_count; i++) {
            double away = fabs(m.e - page.drawn[i].x) + fabs(m.f - page.drawn[i].y);
            if (SAME < away && away < HAIR * page.drawn[i].size) page.records[page.drawn[i].record].says |= BOLD;
        }
        page.after_space = 1; /* or a space on its own, which has none either */
        return;
    }
    int start = span->start, end = span->end, first = start, last = end - 1, odd = end < 0;
    while (first < end && is_white(page.letters[first])) first++;
    if (!odd && first == end) return;
    while (last > first && is_white(page.letters[last])) last--;
    for (int i = start; i < end && !odd; i++) { /* halves of characters, hyphens at line ends */
        uint32_t letter = page.letters[i];
        odd = letter < ' ' || (letter >= 0xd800 && letter < 0xe000) || letter >= 0xfffe;
    }

    Record *record = add(object, TEXT, container);
    if (!record) return;
    Handle form = page.containers[container].form;
    record->says = page.after_space ? AFTER_SPACE : 0, page.after_space = 0;
    record->start = start, record->end = end, record->mark = pdfium.mark_of(form ? form : object);
    pdfium.get_font_size(object, &size);
    record->size = rounded(size * (m.c == 0 ? fabs(m.d) : hypot(m.c, m.d)));
    /* The ring of texts drawn last. */
    if (page.drawn_count == COPIES) memmove(page.drawn, page.drawn + 1, (COPIES - 1) * sizeof *page.drawn);
    else page.drawn_count++;
    page.drawn[page.drawn_count - 1].x = m.e, page.drawn[page.drawn_count - 1].y = m.f;
    page.drawn[page.drawn_count - 1].size = record->size, page.drawn[page.drawn_count - 1].record = page.count - 1;

    record->font = pdfium.font_of(object);
    if (odd || m.a <= 0 || m.b != 0 || m.c != 0 || record->size <= 0 || has_false_space(record, first, last)) {
        record->says |= ODD;
        return;
    }
    int mode = pdfium.render_mode(object), colour = tone(pdfium.get_fill, object);
    Box box = bounds_of(object, outer);
    record->box = (Box){box.x0, m.f - ASCENT * record->size, box.x1, m.f + DESCENT * record->size};
    record->baseline = rounded(m.f);
    record->colour = colour < 0 ? WHITE : colour;
    if (page.letters[start] == ' ' || page.letters[end - 1] == ' ' || end - start == 1) trim(&record->box, first, last);
    record->says |= (mode == FILL_STROKE ? BOLD : 0) |
                    (mode == INVISIBLE || is_out_of_sight(object, &record->box, outer) ? HIDDEN : 0) |
                    gaps_in(record, widths_of(record->font), fabs(m.a / m.d), first, last) |
                    (may_be_raised(record, start, end) ? ODD : 0);
}

#include "shapes.h"

/* ---- the page ---- */

static void walk(Handle parent, int container, int depth) {
    int count = depth ? pdfium.count_form_objects(parent) : pdfium.count_objects(parent);
    for (int i = 0; i < count && page.seen <= page.most && !page.failed; i++) {
        Handle object = depth ? pdfium.form_object(parent, (unsigned long)i) : pdfium.page_object(parent, i);
        int kind = pdfium.kind_of(object);
        if (kind == FORM) {
            if (depth >= MAX_FORM_DEPTH) continue;
            Container *containers = room_for(&containers_room, (size_t)page.containers_count + 1, sizeof(Container));
            if (!containers) { page.failed = 1; return; }
            page.containers = containers;
            float numbers[6] = {0};
            pdfium.get_matrix(object, numbers);
            Container *inner = &containers[page.containers_count++];
            inner->matrix = compose(numbers, &containers[container].matrix);
            inner->form = depth ? containers[container].form : object;
            walk(object, page.containers_count - 1, depth + 1);
        } else if (++page.seen > page.most) {
            return;
        } else if (kind == TEXT) {
            add_text(object, container);
        } else if (kind == PATH) {
            add_path(object, container);
        } else {
            add(object, kind, container);
        }
    }
}

SHARED void connect_pdfium(void *const *functions) { memcpy(&pdfium, functions, sizeof pdfium); }

typedef struct {
    struct { Record *at; size_t count; } records;
    struct { Container *at; size_t count; } containers;
    struct { Corner *at; size_t count; } corners;
    int seen;
} Result;

/* Read an open page, `look` being its matrix, width and height; 0 for want of memory. */
SHARED int read_page(Handle handle, Handle characters, const uint32_t *letters, int count, const double *look, int most,
                     Result *result) {
    memset(&page, 0, sizeof page);
    page.characters = characters, page.letters = letters, page.most = most;
    memcpy(&page.upright, look, sizeof(Matrix));
    page.width = look[6], page.height = look[7];
    page.containers = room_for(&containers_room, 1, sizeof(Container));
    if (!page.containers || !collect(count)) return 0;
    page.containers[0] = (Container){page.upright, NULL};
    page.containers_count = 1;
    walk(handle, 0, 0);
    *result = (Result){{page.records, (size_t)page.count}, {page.containers, (size_t)page.containers_count},
                       {page.corners, (size_t)page.corners_count}, page.seen};
    return !page.failed;
}
