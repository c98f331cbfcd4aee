/* Classify paths as rules, areas, frames and drawings. Included by `page.c`, whose state it uses. */

/* Add a subpath as a rule, area or frame. Return 0 if it is not made of horizontal and vertical lines. */
static int add_straight(const Corner *corners, int count, const Record *template) {
    if (count > MAX_CORNERS) return 0;
    Box box = {corners[0].x, corners[0].y, corners[0].x, corners[0].y};
    for (int i = 1; i < count; i++) {
        double x = corners[i].x, y = corners[i].y;
        if (fabs(corners[i - 1].x - x) >= MAX_SLANT_PT && fabs(corners[i - 1].y - y) >= MAX_SLANT_PT) return 0;
        box = (Box){lesser(box.x0, x), lesser(box.top, y), greater(box.x1, x), greater(box.bottom, y)};
    }
    Record *record = add(template->object, RULE, template->container);
    if (!record) return 1;
    *record = *template;
    record->box = box;
    int thin = lesser(box.x1 - box.x0, box.bottom - box.top) <= MAX_RULE_THICKNESS_PT;
    record->kind = thin ? RULE : template->colour >= 0 ? AREA : FRAME;
    return 1;
}

static void add_path(Handle object, int container) {
    const Matrix *outer = &page.containers[container].matrix;
    Handle form = page.containers[container].form;
    int filled = 0, stroked = 0;
    pdfium.get_draw_mode(object, &filled, &stroked);
    Record shape = {.object = object, .kind = RULE, .container = container};
    shape.colour = filled ? colour_of(pdfium.get_fill, object) : -1;
    shape.stroke = stroked ? colour_of(pdfium.get_stroke, object) : -1;
    if (shape.colour < 0 && shape.stroke < 0) return;
    shape.mcid = pdfium.mcid_of(form ? form : object);
    shape.box = bounds_of(object, outer);
    double width = shape.box.x1 - shape.box.x0, height = shape.box.bottom - shape.box.top;
    int count = pdfium.count_segments(object), straight = 1, before = page.count;
    int first = page.corners_count, start = first;
    if (count <= 6 && lesser(width, height) <= MAX_RULE_THICKNESS_PT) {
        Record *record = add(object, RULE, container);
        if (record) *record = shape;
        return;
    }
    if (count > MAX_SEGMENTS) count = MAX_SEGMENTS;
    Corner *corners = reserve(&corners_buffer, (size_t)first + count + 1, sizeof(Corner));
    if (!corners) { page.failed = 1; return; }
    page.corners = corners;
    float numbers[6] = {0};
    pdfium.get_matrix(object, numbers);
    Matrix m = compose(numbers, outer);
    int at = first; /* the current subpath is `start` to `at`; single points are dropped */
    for (int i = 0; i <= count; i++) {
        Handle segment = i < count ? pdfium.path_segment(object, i) : NULL;
        int kind = i < count ? pdfium.segment_kind(segment) : MOVE_TO;
        if (kind == MOVE_TO) {
            if (at - start < 2) at = start;
            else straight = straight && add_straight(corners + start, at - start, &shape);
            start = at;
        } else if (kind == BEZIER_TO && at > start) {
            straight = 0;
        }
        if (i == count) break;
        float x = 0, y = 0;
        pdfium.get_point(segment, &x, &y);
        corners[at++] = (Corner){rounded(m.a * x + m.c * y + m.e), rounded(m.b * x + m.d * y + m.f)};
    }
    if (straight) return;
    page.count = before; /* replace the subpaths by one drawing, which keeps its corners only if it could be an icon */
    Record *record = add(object, DRAWING, container);
    if (!record) return;
    *record = shape;
    record->kind = DRAWING;
    if (greater(width, height) <= MAX_ICON_SIZE_PT) record->start = first, record->end = page.corners_count = at;
}
