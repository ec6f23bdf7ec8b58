"""Keeps the released names that have moved to `engine.networks.formats.times`."""

from engine.networks.formats.times import DAY_S as DAY_S
from engine.networks.formats.times import date_column as date_column
from engine.networks.formats.times import is_in_seconds as is_in_seconds
from engine.networks.formats.times import seconds_in as seconds_in
from engine.networks.formats.times import time_column as time_column
from engine.networks.formats.unit_names import SECONDS as SECONDS
