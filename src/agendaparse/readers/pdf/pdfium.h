/* The functions of PDFium that the library calls, and geometry that matches `matrix.py` bit for bit.

`compiled_scanner.py` passes in the addresses of the functions, so the build needs no PDFium headers and keeps working
after PDFium is upgraded. */

#include "common.h"

typedef void *Handle;

/* In the order of `FUNCTIONS` in `compiled_scanner.py`. */
static struct {
    int (*count_objects)(Handle page);
    Handle (*page_object)(Handle page, int index);
    int (*count_form_objects)(Handle form);
    Handle (*form_object)(Handle form, unsigned long index);
    int (*kind_of)(Handle object);
    int (*get_matrix)(Handle object, float *matrix);
    int (*get_bounds)(Handle object, float *left, float *bottom, float *right, float *top);
    int (*get_fill)(Handle object, unsigned *red, unsigned *green, unsigned *blue, unsigned *alpha);
    int (*get_stroke)(Handle object, unsigned *red, unsigned *green, unsigned *blue, unsigned *alpha);
    int (*mcid_of)(Handle object);
    Handle (*font_of)(Handle text);
    int (*get_font_size)(Handle text, float *size);
    int (*render_mode)(Handle text);
    int (*get_glyph_width)(Handle font, uint32_t letter, float size, float *width);
    Handle (*clip_of)(Handle object);
    int (*count_clip_paths)(Handle clip);
    int (*count_clip_segments)(Handle clip, int path);
    Handle (*clip_segment)(Handle clip, int path, int segment);
    int (*get_draw_mode)(Handle path, int *fill, int *stroke);
    int (*count_segments)(Handle path);
    Handle (*path_segment)(Handle path, int index);
    int (*segment_kind)(Handle segment);
    int (*get_point)(Handle segment, float *x, float *y);
    Handle (*character_owner)(Handle characters, int index);
    int (*get_advance_box)(Handle characters, int index, float *left_top_right_bottom);
    int (*get_char_box)(Handle characters, int index, double *left, double *right, double *bottom, double *top);
    int (*get_char_origin)(Handle characters, int index, double *x, double *y);
    int (*is_generated)(Handle characters, int index);
} pdfium;

enum { TEXT = 1, PATH = 2, FORM = 5 };           /* types of page object */
enum { FILL_STROKE = 2, INVISIBLE = 3 };         /* text rendering modes */
enum { MOVE_TO = 2, BEZIER_TO = 1 };             /* types of path segment */

typedef struct { double a, b, c, d, e, f; } Matrix;
typedef struct { double x0, top, x1, bottom; } Box;

/* Python's round(value, 2), to the last bit: the rounding of `value * 100` may put it on the wrong side of a half. */
static double rounded(double value) {
    double scaled = value * 100, units = floor(scaled), over = scaled - units - 0.5;
    if (over == 0) over = fma(value, 100, -scaled);
    if (over > 0 || (over == 0 && fmod(units, 2) != 0)) units += 1;
    return copysign(units / 100, value);
}

static double lesser(double a, double b) { return b < a ? b : a; }

static double greater(double a, double b) { return b > a ? b : a; }

static Matrix compose(const float *inner, const Matrix *outer) {
    double a = inner[0], b = inner[1], c = inner[2], d = inner[3], e = inner[4], f = inner[5];
    double p = outer->a, q = outer->b, r = outer->c, s = outer->d;
    return (Matrix){p * a + r * b, q * a + s * b, p * c + r * d, q * c + s * d,
                    p * e + r * f + outer->e, q * e + s * f + outer->f};
}

static Box box_of(const Matrix *m, double left, double bottom, double right, double top) {
    double x0 = m->a * left + m->c * bottom + m->e, y0 = m->b * left + m->d * bottom + m->f;
    double x1 = m->a * right + m->c * top + m->e, y1 = m->b * right + m->d * top + m->f;
    return (Box){rounded(lesser(x0, x1)), rounded(lesser(y0, y1)), rounded(greater(x0, x1)), rounded(greater(y0, y1))};
}

static Box bounds_of(Handle object, const Matrix *container) {
    float left = 0, bottom = 0, right = 0, top = 0;
    pdfium.get_bounds(object, &left, &bottom, &right, &top);
    return box_of(container, left, bottom, right, top);
}

/* The fill or stroke colour as 0xRRGGBB, or -1 if it is fully transparent. */
static int colour_of(int (*get)(Handle, unsigned *, unsigned *, unsigned *, unsigned *), Handle object) {
    unsigned red, green, blue, alpha;
    if (!get(object, &red, &green, &blue, &alpha) || !alpha) return -1;
    return (int)(red << 16 | green << 8 | blue);
}
