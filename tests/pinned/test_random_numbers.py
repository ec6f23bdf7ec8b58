"""Tests the random number generator against values from other implementations."""

from engine.core.rng import Stream, Streams


def test_the_random_generator_reproduces_the_test_vector_of_splitmix64():
    stream = Stream(0, "")
    stream.key = 1234567
    assert [stream.word() for _ in range(3)] == [
        6457827717110365317,
        3203168211198807973,
        9817491932198370423,
    ]


def test_a_named_random_stream_equals_javas_splittable_random():
    """The values are those of java.util.SplittableRandom. 0x85944171f73967e8 is the FNV-1a hash of "foobar".

    var keys = new SplittableRandom(new SplittableRandom((7 ^ 0x85944171f73967e8L) - 0x9E3779B97F4A7C15L).nextLong());
    keys.nextLong();
    var stream = new SplittableRandom(keys.nextLong());  // then nextDouble(), three times
    """
    expected = [0.8422583489736268, 0.32835713072414097, 0.6728540524609057]
    single, batched = Stream(7, "foobar", node=2), Streams(7, "foobar", 3)
    assert [single.uniform() for _ in expected] == expected
    assert [batched.next(2) for _ in expected] == expected
    assert Stream(7, "foobar", node=2).uniforms(3) == expected
