"""Restore ligatures that a PDF maps to no letters.

Calibri joins "ti", "tt", "ft" and "tf", and many producers map these glyphs to U+FFFD or to their glyph number:
"Commi\ufffdee", "meeƟng". An unknown glyph is identified by its font and width. Each word it occurs in votes for the
letters that make a known word fragment, and the winner also repairs the words that gave no vote, such as names.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Sequence

from agendaparse.document import Run
from agendaparse.readers.pdf.textpage import TextPage

UNKNOWN = "\ufffd"
MAJORITY = 0.75  # share of a glyph's votes that one reading needs

# Until the whole document is read, an unknown glyph is a private-use character that encodes its width.
_FIRST_PLACEHOLDER = 0x10FE00
_WIDTH_STEPS = 100
_PLACEHOLDER = re.compile("[\U0010fe00-\U0010feff]")
# An unmapped glyph, shown here as "?", in a word: "mee?ng", "dra?", "?me", but not the bullet of "? Grants".
_BESIDE_A_LETTER = re.compile(f"(?<=[A-Za-z]){UNKNOWN}(?=[a-z\\W]|$)|{UNKNOWN}(?=[a-z])")

# Calibri's glyph numbers, read as code points.
_CALIBRI = {"Ɵ": "ti", "Ʃ": "tt", "ƫ": "tti", "Ō": "ft", "ƞ": "tf"}
# "meeƟng", "draŌ", "Ɵme", but not the name "Ōtaki".
_CALIBRI_GLYPH = re.compile("(?<=[A-Za-z])[ƟƩƫƞ]|(?<=[a-z])Ō|[ƟƩƫ](?=[a-z])")
_ANY_GLYPH = re.compile(f"[{''.join(_CALIBRI)}\U0010fe00-\U0010feff]")

# Parts of common words, with "_" for the ligature and "." for either end of the word.
_FRAGMENTS = {
    "ti": """a_on c_on s_on n_on p_on i_on u_on o_on e_on r_on ee_ng s_ng c_ng n_ng r_ng a_ng l_ng p_ng i_es r_es
        a_ve c_ve i_ve u_ve c_vi no_c no_f _me. _mes. _met _mel un_l s_ll par_ con_n en_al en_f es_m s_c a_c i_ca
        ac_ce s_tu n_ty s_ga i_ga a_sf _tle _cket ini_ ini_a u_li ou_ne wri_ng cer_f ver_s a_ent""",
    "tt": """mi_ee ma_er le_er be_er a_end a_ach a_en a_empt a_ract mi_ed wri_en li_le li_er se_le bo_om bo_le
        o_en. pa_ern la_er co_age a_ribu u_er o_ery sco_ a_ack a_ain a_itu po_ed ba_er ca_le pre_y""",
    "tti": "se_ng ge_ng pu_ng cu_ng si_ng mi_ng le_ng gri_ng fi_ng a_tude",
    "ft": ".a_er. .a_ern erea_er dra_ .o_en. .le_. so_w shi_ .gi_ .li_. the_. cra_",
    "tf": "por_ol pla_or ou_low ou_all ne_li oo_all gh_ul ec_ul",
    "fi": "._rst ._nan ._nal con_rm con_d bene_ ._eld ._gure ._nd ._ve. de_n signi_ speci_ ti_ed ti_ca pro_t ._re.",
    "fl": "._ood ._oor ._ow re_ect con_ict in_at in_uen ._y ._ag ._at. ._ex ea_et",
    "ff": ".sta_ .o_. .o_er e_ect a_ect di_er e_ort a_ord a_air su_er",
    "ffi": ".o_ce o_cia tra_c su_ci di_cu e_cie",
}
_CONTEXT = 6  # letters on either side of a glyph that the longest fragment needs


def mark_unknown_glyphs(characters: TextPage) -> None:
    """Replace each U+FFFD inside a word by a placeholder that identifies the glyph, in `characters.letters`."""

    def placeholder(match: re.Match[str]) -> str:
        left, bottom, right, top = characters.advance_box(match.start()) or (0, 0, 0, 0)
        if top <= bottom:
            return UNKNOWN
        return chr(_FIRST_PLACEHOLDER + min(round(_WIDTH_STEPS * (right - left) / (top - bottom)), 0xFF))

    if UNKNOWN in characters.chars:
        characters.chars = _BESIDE_A_LETTER.sub(placeholder, characters.chars)


def restore_ligatures(runs: Sequence[Run]) -> None:
    """Replace the placeholders in the runs of a document by letters, or by U+FFFD if the evidence is not clear."""
    runs = [run for run in runs if _ANY_GLYPH.search(run.text)]
    votes: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
    for run in runs:
        run.text = _CALIBRI_GLYPH.sub(lambda match: _CALIBRI[match.group()], run.text)
        for match in _PLACEHOLDER.finditer(run.text):
            if letters := _best_reading(match):
                votes[run.style.font, match.group()][letters] += 1
    for run in runs:
        for match in reversed(list(_PLACEHOLDER.finditer(run.text))):
            letters = _winner(votes[run.style.font, match.group()]) or _best_reading(match) or UNKNOWN
            run.text = run.text[: match.start()] + letters + run.text[match.end() :]


def _winner(votes: Counter[str]) -> str | None:
    return next((letters for letters, count in votes.items() if count >= MAJORITY * votes.total()), None)


def _best_reading(glyph: re.Match[str]) -> str | None:
    """The ligature with the longest fragment that matches around a glyph; None if there is none, or a tie."""
    text = glyph.string
    at = glyph.start()
    around = f" {text[max(at - _CONTEXT, 0) : at]}_{text[at + 1 : at + 1 + _CONTEXT]} "
    context = re.sub(r"[^a-z_]", ".", _PLACEHOLDER.sub("x", around).lower())
    lengths = {
        letters: max((len(fragment) for fragment in fragments.split() if fragment in context), default=0)
        for letters, fragments in _FRAGMENTS.items()
    }
    best = [letters for letters, length in lengths.items() if length == max(lengths.values())]
    return best[0] if len(best) == 1 else None
