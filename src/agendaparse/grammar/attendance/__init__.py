"""The wording of attendance and membership lists, substitutions and declarations of interest."""
