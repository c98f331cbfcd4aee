"""Diagnostics of the model reader."""

from agendaparse.diagnostics.entry import CatalogueEntry

ENTRIES = (
    CatalogueEntry(
        "model-failed",
        "warning",
        "The model gave no answer, or one that is not JSON of the requested form. The paper has the rules' result.",
        "Follow the message. A model that fails often is too small: name a larger one with --model.",
    ),
    CatalogueEntry(
        "model-unanswered",
        "info",
        "A request waits for its answer file, or for a run with a budget left. The paper has the rules' result.",
        "Save the answer as the message says, or raise --max-requests. Then run the same command again.",
    ),
    CatalogueEntry(
        "model-rejected",
        "info",
        "Most quotes in a part of the model's answer are not printed, or the part omits most of the paper. That part "
        "has the rules' result. It is a warning if the part is the items of minutes or of an agenda.",
        "Nothing, if the result is right. Otherwise name a larger model with --model, or correct it in a review page.",
    ),
    CatalogueEntry(
        "model-misquoted",
        "warning",
        "A part of the model's answer was taken without the values whose quotes are not printed, or are not a name, a "
        "number or the like. It is only `info` if they are at most a tenth of its quotes.",
        "Compare that part with the page. A model that misquotes often is too small: name a larger one with --model.",
    ),
    CatalogueEntry(
        "model-outdated",
        "warning",
        "A stored answer was given when the file was split differently. It does not cover the whole paper, or was not "
        "used, so records may be missing.",
        "Run the command with --model, which asks about the paper again.",
    ),
    CatalogueEntry(
        "model-withheld",
        "info",
        "A paper or minute is confidential, exempt or not for publication, so it was not sent to the model.",
        "If the server may see it, add --send-exempt.",
    ),
    CatalogueEntry(
        "model-disagrees",
        "warning",
        "The model and the rules disagree on a decision, a vote, an outcome or a status, and the message gives both. "
        "It is `info` unless they contradict each other, or only one has a decision with a cue. "
        "It is also `info` if the rules "
        "flagged that part of the paper or left it empty. A record that was kept although the model denies it "
        "is always a warning, as is a name or an action that the model's list lacks.",
        "Compare both with the cited page. `Section.model.parts` says whose value the result has.",
    ),
    CatalogueEntry(
        "model-contradicted",
        "warning",
        "The model gave a status, role, outcome or decision that its quoted words do not mean, and that the rules "
        "do not read.",
        "Check the value on the cited page.",
    ),
)
