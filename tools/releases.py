"""The released commits, oldest first."""

RELEASES = (
    "2d67e37e",  # archive format 1, JSON 1.0
    "a1d3603f",  # archive format 2, JSON 1.1
    "e9fddbec",  # 0.2.0
    "f527a7e5",  # 0.3.0
    "f4686c3a",  # 0.4.0
    "ff13bfae",  # 0.5.0
    "89fe0001",  # 0.6.0
    "54b998b6",  # 0.7.0
    "fdd18554",  # 0.8.0
    "b8275e6f",  # 0.9.0
    "2487e0c2",  # 0.10.0
    "bf969751",  # 0.11.0
    "7b7001a4",  # 0.12.0
    "d7eefd66",  # 0.13.0
    "442f816e",  # 0.14.0
    "a601059b",  # 0.15.0
    "748e2101",  # 0.16.0
    "4f13e3c7",  # 0.17.0
    "391d5d93",  # 0.18.0
    "6f1189ac",  # 0.19.0
    "9f2f4d73",  # 0.20.0
    "732f40b9",  # 0.21.0
    "1fb87cf0",  # 0.22.0
    "9a0eee60",  # 0.23.0
    "c69f848f",  # 0.24.0
    "516e0f85",  # 0.25.0
)


def releases_from(commit):
    """A release and all later ones."""
    return RELEASES[RELEASES.index(commit) :]
