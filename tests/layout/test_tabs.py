"""The tabs and heads that a board portal adds to a pack."""

from tests.extractors.front_sheets import printed


def test_a_tab_gives_the_item_and_the_head_of_a_short_paper_is_furniture() -> None:
    papers = ["Finance", "Finance", "Estates", "Estates", "Staff", "Staff", "Risks"]
    numbers = {title: number for number, title in enumerate(dict.fromkeys(papers), 1)}
    pages = printed(
        *(
            [
                f"200 25 Harbour Board Meeting - {title}",
                f"582 {100 + 25 * numbers[title]} {numbers[title]}",
                "60 400 Text.",
            ]
            for title in papers
        )
    ).pages
    assert [page.stamped_item for page in pages] == ["1", "1", "2", "2", "3", "3", "4"]
    assert [item.text for item in pages[-1].items] == ["Text."]
