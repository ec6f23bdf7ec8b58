"""Tests how input files are decoded to text."""

import gzip
import random
import struct

import pytest

from engine.core.errors import ScenarioError
from engine.documents.field_types import is_printable
from engine.documents.text import decoded

WIDE = ["utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"]


@pytest.mark.slow
@pytest.mark.parametrize("text", ["a b\nb c\n", "Grüße;Küche\n1;2\n", "東京,大阪\n一,😀\n"])
@pytest.mark.parametrize("encoding", ["utf-8", *WIDE])
@pytest.mark.parametrize("mark", ["", "\ufeff"])
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r", "\r\r\n"])
def test_text_is_decoded_from_every_unicode_encoding_and_line_ending(text, encoding, mark, end):
    found, note = decoded((mark + text.replace("\n", end)).encode(encoding), "x")
    assert found == text
    assert note.partition(";")[0] == (
        "" if mark or encoding == "utf-8" else f"read as {encoding[:6].upper()}"
    )


def test_windows_1252_is_decoded_with_a_note_about_the_guess():
    text, note = decoded(b"Gr\xfc\xdfe \x80 \x84so\x93\r\n\x1a", "x")
    assert text == "Grüße € „so“\n"
    assert note.startswith("read as Windows-1252")


@pytest.mark.parametrize(
    ("text", "encoding"),
    [
        ("source\ttarget\nMühle\tnode①\nµC\tÉvry\n", "utf-8"),
        ("source,target\nДом,📡\n", "utf-8"),
        ("id\tx\ty\nnode①\t0\t1\nÅre\t1\t1\n", "utf-8-sig"),
        ("# coding: cp1252\nKüche Mühle\n", "utf-8"),
        ("source;target\na;b\n", "utf-16-le"),
        ("l’été;Évry\na;Ñandú\n", "utf-8"),
        ("id;lat;lon\nÄÖÜ;48°19'4\"N;11°10'2\"E\n", "cp1252"),
        ("source target\nÄÖÜ Mühle\n", "cp1252"),
        ("id;lat;lon\nÄÖÜ;48°19'4\"N;11°10'2\"E\n", "utf-16-be"),
    ],
)
def test_short_tables_that_do_not_resemble_prose_keep_their_letters(text, encoding):
    assert decoded(text.encode(encoding), "x")[0] == text


@pytest.mark.parametrize("word", ["Größe", "Füße", "Estação", "Château", "Århus", "Fußgänger"])
def test_a_table_in_windows_1252_keeps_letters_that_are_valid_in_east_asian_encodings_too(word):
    for rows in (3, 50, 500):
        text = "id,x,y\n" + "".join(f"{word}{k},{7 * k},{3 * k}\n" for k in range(rows))
        assert decoded(text.encode("cp1252"), "x")[0] == text


@pytest.mark.parametrize("encoding", ["utf-8", "cp1252"])
def test_the_last_line_of_a_large_file_counts_for_its_encoding(encoding):
    text = "node1,node2\n" * 30_000 + "Küche,Mühle\n"
    assert decoded(text.encode(encoding), "x")[0] == text


def test_an_error_counts_bytes_from_the_start_of_the_file():
    with pytest.raises(ScenarioError) as caught:
        decoded("Kü".encode("utf-8-sig")[:-1], "x")
    assert (caught.value.path, caught.value.value) == ("x, byte 4", "0xc3")


@pytest.mark.parametrize(
    ("data", "problem"),
    [
        (b"\x89PNG\r\n\x1a\n\x00", "binary data"),
        (gzip.compress(b"a b", mtime=0), "binary data"),
        (random.Random(1).randbytes(500), "binary data"),
        (struct.pack("<40H", *range(40)), "binary data"),
        (b"a b\0c d\n", "binary data"),
        (bytes(64), "binary data"),
        ("Grüße Kü".encode()[:-1], "not UTF-8"),
        (b"a \x81", "not Windows-1252"),
        ("a b".encode("utf-16")[:-1], "not UTF-16"),
        (" \r\n".encode("utf-16"), "empty"),
        (b"a" * 1001, "too big"),
    ],
)
def test_binary_broken_empty_or_oversized_data_is_refused(data, problem):
    with pytest.raises(ScenarioError) as caught:
        decoded(data, "x", 1000)
    assert caught.value.problem.startswith(problem)


def test_is_printable_accepts_unicode_spaces_and_joiners_but_no_control_characters():
    for text in ("a\xa0b", "Quoi\u202f?", "東\u3000京", "می\u200cخواهم", "👩\u200d🔬", "\U0001fae9"):
        assert is_printable(text)
    for text in ("a\nb", "a\tb", "\x1b[0m", "a\u2028b", "\u202eabc", "\x85", "\ud800", "\uffff"):
        assert not is_printable(text)
