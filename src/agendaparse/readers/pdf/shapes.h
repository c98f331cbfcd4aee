/* Paths as rules, areas, frames and drawings. Included by `page.c`, whose state it uses. */

/* Add the rule, area or frame of a subpath; 0 where it is not straight. */
static int add_straight(const Corner *corners, int count, const Record *like) {
    if (count > CORNERS) return 0;
    Box box = {corners[0].x, corners[0].y, corners[0].x, corners[0].y};
    for (int i = 1; i < count; i++) {
        double x = corners[i].x, y = corners[i].y;
        if (fabs(corners[i - 1].x - x) >= STRAIGHT && fabs(corners[i - 1].y - y) >= STRAIGHT) return 0;
        box = (Box){lesser(box.x0, x), lesser(box.top, y), greater(box.x1, x), greater(box.bottom, y)};
    }
    Record *record = add(like->object, RULE, like->container);
    if (!record) return 1;
    *record = *like;
    record->box = box;
    int thin = lesser(box.x1 - box.x0, box.bottom - box.top) <= RULE_THICKNESS;
    record->kind = thin ? RULE : like->colour >= 0 ? AREA : FRAME;
    return 1;
}

static void add_path(Handle object, int container) {
    const Matrix *outer = &page.containers[container].matrix;
    Handle form = page.containers[container].form;
    int filled = 0, stroked = 0;
    pdfium.get_draw_mode(object, &filled, &stroked);
    Record shape = {.object = object, .kind = RULE, .container = container};
    shape.colour = filled ? tone(pdfium.get_fill, object) : -1;
    shape.stroke = stroked ? tone(pdfium.get_stroke, object) : -1;
    if (shape.colour < 0 && shape.stroke < 0) return;
    shape.mark = pdfium.mark_of(form ? form : object);
    shape.box = bounds_of(object, outer);
    double width = shape.box.x1 - shape.box.x0, height = shape.box.bottom - shape.box.top;
    int count = pdfium.count_segments(object), straight = 1, before = page.count;
    int first = page.corners_count, start = first;
    if (count <= 6 && lesser(width, height) <= RULE_THICKNESS) {
        Record *record = add(object, RULE, container);
        if (record) *record = shape;
        return;
    }
    if (count > MAX_SEGMENTS) count = MAX_SEGMENTS;
    Corner *corners = room_for(&corners_room, (size_t)first + count + 1, sizeof(Corner));
    if (!corners) { page.failed = 1; return; }
    page.corners = corners;
    float numbers[6] = {0};
    pdfium.get_matrix(object, numbers);
    Matrix m = compose(numbers, outer);
    int at = first; /* the subpath begins at `start` and ends here; those of one corner are left out */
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
    page.count = before; /* none of them, but a drawing as a whole; only those as small as an icon keep their corners */
    Record *record = add(object, DRAWING, container);
    if (!record) return;
    *record = shape;
    record->kind = DRAWING;
    if (greater(width, height) <= ICON_SIZE) record->start = first, record->end = page.corners_count = at;
}
