/* PDFium's functions, and arithmetic on what they tell as Python does it.

The library knows neither Python's interface nor PDFium's headers: `page.py` hands over the addresses of the functions.
So one build serves every Python, and goes on serving with the next PDFium. */

#include <math.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#ifdef _WIN32
#define SHARED __declspec(dllexport)
#else
#define SHARED __attribute__((visibility("default")))
#endif

typedef void *Handle;

/* In the order of `page.FUNCTIONS`. */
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
    int (*mark_of)(Handle object);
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
    int (*get_char_room)(Handle characters, int index, float *left_top_right_bottom);
    int (*get_char_box)(Handle characters, int index, double *left, double *right, double *bottom, double *top);
    int (*get_char_origin)(Handle characters, int index, double *x, double *y);
    int (*is_generated)(Handle characters, int index);
} pdfium;

enum { TEXT = 1, PATH = 2, FORM = 5 };           /* kinds of object */
enum { FILL_STROKE = 2, INVISIBLE = 3 };         /* ways to draw a text */
enum { MOVE_TO = 2, BEZIER_TO = 1 };             /* segments of a path */

typedef struct { double a, b, c, d, e, f; } Matrix;
typedef struct { double x0, top, x1, bottom; } Box;

/* Python's round(value, 2), to the last bit: `value * 100` may lie on the wrong side of a half by its own rounding. */
static double rounded(double value) {
    double scaled = value * 100, whole = floor(scaled), over = scaled - whole - 0.5;
    if (over == 0) over = fma(value, 100, -scaled);
    if (over > 0 || (over == 0 && fmod(whole, 2) != 0)) whole += 1;
    return copysign(whole / 100, value);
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

/* 0xRRGGBB, or -1 for what is wholly transparent. */
static int tone(int (*ask)(Handle, unsigned *, unsigned *, unsigned *, unsigned *), Handle object) {
    unsigned red, green, blue, alpha;
    if (!ask(object, &red, &green, &blue, &alpha) || !alpha) return -1;
    return (int)(red << 16 | green << 8 | blue);
}
