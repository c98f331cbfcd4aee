"""Fragments of a Word file."""

CHUNK = '<w:altChunk r:id="chunk"/>'


def text_run(text: str, run_properties: str = "") -> str:
    return f'<w:r><w:rPr>{run_properties}</w:rPr><w:t xml:space="preserve">{text}</w:t></w:r>'
