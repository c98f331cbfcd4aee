"""The distances and ratios that layout compares positions with.

The suffix of a name gives its unit: `_PT` is points (1/72 inch), `_EM` a multiple of the font size, and `_SHARE` a
fraction of the length that its comment names. Counts of lines and words stay beside the rules that use them.
"""

# Alignment
ALIGNED_PT = 3.0  # two left edges this close are the same edge
ALIGNED_ON_GRID_PT = 6.0  # the same in plain text: one character
RIGHT_ALIGNED_PT = 1.5
CENTRED_PT = 5.0  # between the centres of two lines, or of a line and the page
MIN_CENTRED_INDENT_PT = 18.0  # a centred line is at least this far from both margins
SAME_ROW_EM = 0.4  # blocks whose first baselines are this close start in one row

# Indents
MAX_FIRST_LINE_INDENT_PT = 45.0
MAX_HANGING_INDENT_PT = 38.0  # one default tab stop
MAX_LABEL_INDENT_PT = 60.0  # a hanging indent after a number or bullet
MAX_RAGGED_LEFT_PT = 60.0  # between the left edges of right-aligned lines
MAX_LABEL_GAP_PT = 130.0  # from a number or bullet to its text
LABEL_COLUMN_GAP_PT = 12.0  # assumed between a column of labels and their values

# Line spacing, from baseline to baseline
MIN_LEADING_EM = 0.5
DEFAULT_MAX_LEADING_EM = 1.55  # within a paragraph, unless the page shows wider spacing
MAX_LEADING_EM = 2.5
LEADING_SLACK = 1.05  # times the usual spacing of a page
LEADING_SLACK_PT = 2.5  # over the spacing of the same paragraph

# Line lengths
FULL_LINE_SHARE = 0.8  # of the way to the right margin: a line that ends beyond it may have been wrapped
SHORT_LINE_SHARE = 0.5  # of the same: a line that ends before it was not
SHORT_LINE_PT = 220.0  # the same, where the margin is not known
MIN_PAGE_TEXT_PT = 300.0  # between the margins of the narrowest usual page, A5
MIN_PAGE_TEXT_CHARS = 60  # the same in plain text
SHORT_TITLE_SHARE = 0.25  # of its own length: a first line that leaves this much free ends in a manual break
MAX_JUSTIFIED_SPACE_EM = 1.0  # between two words of a full line
MAX_TYPED_GAP_EM = 3.5  # a tab or a few spaces inside a paragraph
WORD_WIDTH_SLACK = 1.12  # times the mean character width: how wide a word may be drawn
TEXT_WIDTH_ERROR_SHARE = 0.06  # of a line of plain text: the error of its estimated printed length

# Font sizes
SAME_SIZE_PT = 0.6
TITLE_SIZE_STEP_PT = 1.5  # a title that is tagged together with its text is this much larger
HEADING_SIZE_RATIO = 1.12  # to the body text
TEXT_TITLE_SIZE_RATIO = 1.2  # assumed for the headings of plain text
MIN_WATERMARK_SIZE_PT = 40.0

# Prose in columns
MIN_GUTTER_PT = 10.0
MIN_COLUMN_WIDTH_PT = 90.0
COLUMN_EDGE_PT = 1.5  # a line may start this far left of its column
MAX_COLUMN_LEADING_EM = 2.2  # a line further from the others belongs to no column
MAX_CAPTION_GAP_PT = 36.0  # from a caption to its table

# Headers, footers and stamps
HEADER_SHARE = 0.13  # furniture is above this share of the page height
FOOTER_SHARE = 0.87  # or below this share
SIDE_SHARE = 0.12  # of the page width: rotated stamps are within it
TEXT_MARGIN_PT = 38.0  # the least depth of the header and footer on a page of plain text: three lines
TOP_MARGIN_SHARE = 0.065  # of the page height: a running head that occurs only once starts above it
MIN_HEAD_GAP_EM = 0.8  # between such a head and the text
MAX_FIELD_GAP_EM = 1.8  # between two rows of a title block
SAME_HEIGHT_PT = 3.0  # between the copies of a running head
MAX_HEAD_DRIFT_PT = 24.0  # the same in a scan
MAX_PARAGRAPH_STEP_EM = 3.0  # between the baselines of two paragraphs; a foot is further from the text on some page
MAX_TITLE_GAP_PT = 72.0  # from a minute number at the top of a page to its title
MIN_CORNER_LEFT_PT = 350.0  # a label in the top right corner starts beyond it
CORNER_LABEL_SPREAD_PT = 60.0  # between the left edges of its lines
COMMENT_MARGIN_SHARE = 0.55  # of the page width: comments are printed beyond it
BALLOON_PADDING_PT = 10.0  # from the edge of a comment's balloon to its text, at most
LINE_NUMBER_MARGIN_SHARE = 0.12  # of the page height, at the top and the bottom: lines there are not numbered
LINE_NUMBER_BASELINE_PT = 3.0  # between a line and its number
