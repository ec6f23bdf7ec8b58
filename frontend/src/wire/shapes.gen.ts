// Written by tools/gen_wire.py from the models in backend/. Do not edit.
/* eslint-disable */

export const SHAPES = {
  Accounts: {"causes": {"list": "CauseFigures"}, "layers": {"list": "LayerFigures"}, "is_coarse": "boolean"},

  Air: {"number": "number", "t": "number", "node": "number", "has_air_time": "boolean", "capture_db": {"any": ["number", "null"]}, "frames": {"list": "AirFrame"}, "receptions": {"list": "AirReception"}, "losses": {"list": "AirLoss"}, "waits": {"list": "AirWait"}, "silences": {"list": "AirSilence"}, "left_out": "number", "sleep": {"any": ["undefined", "AirSleep"]}},

  AirFrame: {"sender": "number", "to": "number", "start": "number", "end": "number", "message": "string", "is_other": "boolean", "retry": "number", "fragment": "number", "woken": {"any": ["undefined", {"list": "AirWoken"}]}},

  AirLoss: {"frame": "number", "sender": "number", "node": "number", "t": "number", "reason": "string", "is_final": "boolean", "dbm": {"any": ["number", "null"]}, "rivals": {"list": "AirRival"}, "judged": {"any": ["undefined", {"list": "number"}]}, "locked_on": {"any": ["undefined", "number"]}},

  AirNews: {"type": {"is": ["air"]}, "is_whole": "boolean", "air": "Air"},

  AirReception: {"frame": "number", "t": "number", "first": {"list": "number"}, "again": {"list": "number"}},

  AirRival: {"frame": "number", "dbm": {"any": ["number", "null"]}, "is_hidden": "boolean"},

  AirSilence: {"node": "number", "t": "number", "frame": "number", "reason": "string"},

  AirSleep: {"interval_s": "number", "check_s": "number", "wake_ups": {"list": "number"}, "off": {"list": "number"}},

  AirWait: {"node": "number", "t": "number", "frame": "number"},

  AirWoken: {"node": "number", "start": "number", "end": "number"},

  Announcement: {"message": "string", "sent": "number", "is_broadcast": "boolean", "route": {"list": {"list": "number"}}},

  Ask: {"type": {"is": ["ask"]}, "question": "string", "about": {"is": ["link", "node", "option"]}, "options": {"list": "string"}},

  AssumptionCase: {"assumption": "string", "meaning": "string", "reason": "string", "counterexample": {"any": ["Demo", "null"]}},

  Attached: {"t": {"list": "number"}, "node": {"list": "number"}, "broker": {"list": "number"}},

  AutomaticChanged: {"type": {"is": ["automatic"]}, "values": {"map": "unknown"}},

  Branch: {"id": "number", "name": "string", "leaves": "number", "t": "number", "only_there": "Difference", "only_here": "Difference", "expected": "number", "reached": "number"},

  Branches: {"type": {"is": ["branches"]}, "id": "number", "name": "string", "others": {"list": "Branch"}},

  Breakpoints: {"type": {"is": ["breakpoints"]}, "lines": {"map": {"list": "number"}}, "node": {"any": ["string", "null"]}, "run": "number"},

  BuiltinNetwork: {"name": "string", "title": "string", "topology": {"map": "unknown"}, "facts": "NetworkFacts"},

  Bye: {"type": {"is": ["bye"]}, "message": "string", "code": "number"},

  CatalogueEntry: {"name": "string", "title": "string", "summary": "string", "nodes": "number", "links": "number", "components": "number", "source": "string", "licence": "string", "range_m": {"any": ["number", "null"]}},

  CauseFigures: {"name": "string", "missed": "number", "typical": {"any": ["TypicalMiss", "null"]}},

  Caution: {"text": "string", "params": {"list": "string"}, "detail": {"any": ["WarningDetail", "null"]}},

  CellDetails: {"column": "number", "seconds": {"any": ["number", "null"]}, "stale": "boolean", "position": {"any": ["number", "null"]}, "owner": "string"},

  Challenge: {"less_is_better": "boolean", "best": "Result", "solution": {"map": "unknown"}, "reorders": "boolean", "hides_closing_text": "boolean", "allows_preview": "boolean"},

  ChangedEntry: {"node": "number", "position": "number", "before": "number"},

  CheckAsked: {"promises": {"list": "string"}, "params": {"map": "unknown"}, "cases": {"any": ["number", "null"]}, "seed": "number", "exercise": {"any": ["ExerciseTask", "null"]}, "exhaustive": "boolean", "nodes": {"any": ["number", "null"]}},

  CheckProgress: {"stage": {"is": ["cases", "search", "budget", "memory", "shrinking"]}, "done": "number", "total": "number", "states": "number"},

  CheckReport: {"version": {"is": [1]}, "ringcast": "string", "outcome": {"is": ["passed", "failed", "over budget", "error", "timeout"]}, "sentence": "string", "protocol": {"any": ["string", "null"]}, "title": {"any": ["string", "null"]}, "sha256": {"any": ["string", "null"]}, "exercise": {"any": ["string", "null"]}, "seed": "number", "cases": "number", "promises": {"list": "PromiseResult"}, "failure": {"any": ["FailingRun", "null"]}, "messages": {"any": ["MessageCount", "null"]}, "short_cases": "number", "exhaustive": "boolean", "searches": {"list": "SearchResult"}, "assumptions": {"map": "string"}, "goals": {"list": "Goal"}, "built_in_messages": "number"},

  CheckState: {"progress": "CheckProgress", "report": {"any": ["CheckReport", "null"]}, "open": {"any": ["NewSession", "null"]}, "mistake": {"any": ["Mistake", "null"]}},

  Checked: {"ok": {"is": [true]}, "nodes": "number", "links": "number", "events": "number"},

  Choice: {"value": "string", "title": "string"},

  ChoiceAsked: {"scenario": {"map": "unknown"}, "chosen": {"is": ["network", "radio", "protocol", "other"]}, "fit_power": "boolean", "traffic_s": "number"},

  ClosePoll: {"type": {"is": ["close-poll"]}, "forget": "boolean"},

  Code: {"file": "string", "text": "string"},

  CodePlace: {"file": "string", "function": "string", "line": "number"},

  Command: {"type": {"is": ["command"]}, "ref": "number", "event": {"map": "unknown"}, "seq": {"any": ["number", "null"]}},

  CommandEffect: {"index": {"any": ["number", "null"]}, "t": "number", "has_effect": "boolean", "change": {"any": [{"is": ["fails", "restores", "removes"]}, "null"]}, "targets": {"list": {"list": "string"}}},

  Compare: {"type": {"is": ["compare"]}, "ref": "number", "runs": {"list": {"map": "unknown"}}},

  Compared: {"type": {"is": ["compared"]}, "runs": {"list": "ComparedInfo"}},

  ComparedInfo: {"id": "string", "variant": {"map": "unknown"}, "problem": "string", "stop": {"any": ["Stop", "null"]}},

  ComparisonFigures: {"runs": {"map": "Figures"}},

  CompletionLine: {"t": "number", "node": "number", "kind": {"is": ["completion"]}, "publication": "string", "expected": "number", "seconds": "number", "messages": {"any": ["number", "null"]}, "duplicates": "number", "final": "boolean"},

  CopyEnd: {"index": "number", "t": "number", "fate": {"is": ["received", "delivered", "duplicate", "lost"]}, "cause": "number"},

  Created: {"id": "string", "token": "string", "ws": "string", "note": {"any": ["string", "null"]}},

  Decision: {"goal": "SweepGoal", "headline": "string", "notes": {"list": "string"}, "provisional": {"any": ["string", "null"]}, "warnings": {"list": "string"}, "is_final": "boolean", "axes": {"list": "DecisionAxis"}, "choices": {"list": "DecisionChoice"}, "cells": {"list": "DecisionCell"}},

  DecisionAxis: {"path": "string", "title": "string", "unit": "string", "names": {"list": "string"}},

  DecisionBound: {"value": {"any": ["number", "null"]}, "low": {"any": ["number", "null"]}, "high": {"any": ["number", "null"]}, "state": {"is": ["met", "missed", "unclear"]}},

  DecisionCell: {"at": {"list": "number"}, "label": "string", "verdict": {"is": ["winner", "tie", "nobody", "open"]}, "contenders": {"list": "number"}, "margin": {"any": ["number", "null"]}, "runner_up": {"any": ["number", "null"]}, "reason": "string", "notes": {"list": "string"}, "edges": {"list": "DecisionEdge"}, "tolerance": "string", "needs_seeds": "boolean", "results": {"list": "DecisionResult"}},

  DecisionChoice: {"label": "string", "name": "string", "protocol": {"any": ["string", "null"]}},

  DecisionEdge: {"path": "string", "end": {"is": ["lowest", "highest"]}, "note": "string"},

  DecisionEstimate: {"value": {"any": ["number", "null"]}, "low": {"any": ["number", "null"]}, "high": {"any": ["number", "null"]}},

  DecisionResult: {"choice": "number", "point": "number", "run": "number", "mean": "DecisionEstimate", "bounds": {"list": "DecisionBound"}, "state": {"is": ["met", "missed", "unclear"]}, "obstacle": {"any": ["string", "null"]}, "is_starred": "boolean", "is_variant": "boolean"},

  DeclaredField: {"name": "string", "axes": {"list": "string"}, "kind": "string", "label": "string", "unit": "string", "lo": "number", "hi": {"any": ["number", "string"]}, "corruptible": "boolean"},

  DeclaredLayer: {"name": "string", "title": "string", "summary": "string", "fields": {"list": "DeclaredField"}},

  DeclaredMessage: {"name": "string", "shape": {"is": ["publication", "subscription", "structure", "local"]}, "doc": "string", "over": "string", "fields": {"list": "string"}, "interval": {"any": ["undefined", {"list": "string"}]}, "migration": {"any": ["undefined", "boolean"]}},

  Deferred: {"type": {"is": ["deferred"]}, "left": "number"},

  Delete: {"type": {"is": ["delete"]}, "branch": "number"},

  Delivered: {"t": "number", "hops": {"any": ["number", "null"]}},

  DeliveryLine: {"t": "number", "node": "number", "kind": {"is": ["delivery"]}, "publication": "string"},

  DeliveryTally: {"expected": "number", "arrived": "number", "missed": "number", "pending": "number"},

  Demo: {"look_for": "string", "from_s": "number", "scenario": {"map": "unknown"}},

  Demos: {"show": {"any": ["Demo", "null"]}, "break_it": {"any": ["Demo", "null"]}, "promises": {"list": "PromiseCase"}, "settle_s": "number", "subscribe_s": {"any": ["number", "null"]}, "stores": "number", "assumptions": {"list": "AssumptionCase"}, "searches": {"list": "PassedSearch"}},

  Difference: {"events": {"list": {"map": "unknown"}}, "more": "number"},

  DirectLinks: {"node": "string", "measured": "number", "found": "number", "others": "number", "missing": {"list": "string"}, "lacks_many": "boolean", "longest_m": "number", "checks_height": "boolean", "note": "string"},

  Document: {"type": {"is": ["document"]}, "common": "number", "events": {"list": {"map": "unknown"}}},

  Done: {"type": {"is": ["done"]}, "ref": "number", "index": "number"},

  Drawing: {"x": {"list": "number"}, "y": {"list": "number"}, "links": {"list": "number"}, "unit_m": {"any": ["number", "null"]}},

  EntryLease: {"renewed_t": "number", "state": {"is": ["fresh", "stale", "expired"]}, "stale_s": "number", "expiry_s": "number"},

  EntryName: {"node": "number", "position": "number"},

  ErrorBody: {"error": "Problem", "preview": {"any": ["FilePreview", "null"]}},

  ErrorMessage: {"type": {"is": ["error"]}, "ref": {"any": ["number", "null"]}, "path": "string", "value": "string", "allowed": "string", "message": "string", "kind": {"any": ["undefined", {"any": [{"is": ["plug-in", "no-such-publication"]}, "null"]}]}, "searched": {"any": ["undefined", {"any": ["Searched", "null"]}]}},

  EventMessage: {"type": {"is": ["event"]}, "index": {"any": ["number", "null"]}, "event": {"map": "unknown"}, "by": {"is": ["owner", "scenario", "event", "workload"]}, "named": {"any": [{"map": "unknown"}, "null"]}, "effect": {"any": ["undefined", {"any": ["CommandEffect", "null"]}]}},

  Example: {"name": "string", "title": "string", "summary": "string", "is_sweep": "boolean"},

  Exercise: {"name": "string", "title": "string", "summary": "string", "rules": "string", "text": {"list": "string"}, "hints": {"list": {"list": "string"}}, "start": "string", "from_s": "number", "task": "ExerciseTask"},

  ExerciseTask: {"name": "string", "promises": {"list": "Promise"}, "settle_s": "number", "deliver_s": "number", "cases": "number", "trees": "boolean", "params": {"map": "unknown"}, "budget": "number", "leases": "boolean", "line": {"any": ["number", "null"]}, "hop_s": {"any": ["number", "null"]}, "memory": {"any": ["number", "null"]}, "long_routes": "boolean", "scenario": {"map": "unknown"}},

  ExerciseTitle: {"name": "string", "title": "string", "summary": "string", "rules": "string"},

  Fact: {"label": "string", "value": "string", "wrong": "boolean", "help": "string", "neighbours": {"list": "NamedNeighbour"}, "more": "string", "neighbour_limit": {"any": ["number", "null"]}, "precedes_label": "boolean"},

  FailedPart: {"what": {"is": ["link", "node"]}, "in_tree": "boolean"},

  FailingRun: {"kind": "string", "scenario": {"map": "unknown"}, "from_s": "number", "until_s": "number", "link": "string", "search": {"any": ["string", "null"]}, "advice": "string"},

  FaultMisses: {"total": "DeliveryTally", "earlier": "DeliveryTally", "last_earlier": {"any": ["MissedPublication", "null"]}, "later": "number", "last": {"any": ["MissedPublication", "null"]}, "is_repair": {"any": ["undefined", "boolean"]}},

  FieldValue: {"name": "string", "value": "string"},

  Figures: {"t": "number", "warmup_s": {"any": ["undefined", {"any": ["number", "null"]}]}, "own_start_s": {"any": ["undefined", {"any": ["number", "null"]}]}, "protocol": {"map": "unknown"}, "radio": {"map": "unknown"}, "publications": "number", "pending": "number", "kept": "number", "expected": "number", "delivered": "number", "awaited": "number", "standing": "Standing", "metric_standings": {"any": ["undefined", {"any": [{"map": "Standing"}, "null"]}]}, "settled": "SettledDeliveries", "metrics": {"map": {"any": ["number", "null"]}}, "incomparable": {"any": ["undefined", {"any": [{"map": "Incomparable"}, "null"]}]}, "preliminary": {"any": ["undefined", {"any": [{"map": {"any": ["number", "null"]}}, "null"]}]}, "messages_per_subscription": {"any": ["number", "null"]}, "last_delivery_s": {"any": ["number", "null"]}, "delay_p95_s": {"any": ["number", "null"]}, "duplicates": "number", "subscription_upkeep_per_s": {"any": ["number", "null"]}, "upkeep_per_s": {"any": ["number", "null"]}, "bytes": "number", "most_bytes": "number", "air_time_s": "number", "energy_j": "number", "is_overloaded": {"any": ["undefined", {"any": ["boolean", "null"]}]}, "traffic_gap": {"any": ["undefined", {"any": ["TrafficGap", "null"]}]}, "off_node": {"any": ["undefined", {"any": ["string", "null"]}]}, "own_metrics": {"any": ["undefined", {"any": [{"map": "OwnMetricFigure"}, "null"]}]}, "accounts": {"any": ["undefined", {"any": ["Accounts", "null"]}]}, "healings": {"list": "HealingFigures"}},

  FileCandidate: {"format": "string", "columns": {"list": "string"}, "sheet": "string", "header": {"any": ["number", "null"]}, "size": "string", "read_as": "string", "sample": "string"},

  FileLines: {"file": "string", "lines": {"list": "number"}},

  FileNote: {"text": "string", "kind": {"is": ["remark", "other-reading", "other-channel", "inactive-nodes", "offered-range"]}, "form": {"any": [{"is": ["file", "network"]}, "null"]}},

  FilePreview: {"first_lines": {"list": "string"}, "first_rows": {"list": {"list": "string"}}, "columns": {"list": "string"}, "candidates": {"list": "string"}, "channels": {"list": "number"}, "readings": {"list": "FileCandidate"}, "sheets": {"list": "string"}, "allowed": "string"},

  Find: {"type": {"is": ["find"]}, "ref": "number", "lines": {"map": {"list": "number"}}, "sends": {"any": ["string", {"list": "string"}, "null"]}, "node": {"any": ["string", "null"]}, "back": "boolean", "from_s": {"any": ["number", "null"]}, "from_events": {"any": ["number", "null"]}, "run": "number"},

  Flooded: {"publication": "number", "reason": "string"},

  Follow: {"type": {"is": ["follow"]}, "value": "boolean"},

  Fork: {"type": {"is": ["fork"]}, "ref": "number"},

  FragmentBody: {"fragment": "string"},

  Gallery: {"lessons": {"list": "GalleryCard"}, "exercises": {"list": "GalleryCard"}, "protocols": {"list": "GalleryCard"}, "examples": {"list": "GalleryCard"}},

  GalleryCard: {"name": "string", "title": "string", "summary": "string", "picture": {"any": ["Thumbnail", "null"]}, "description": "string", "rules": "string", "code": "string", "subject": "string"},

  Gap: {"t": "number", "node": "number", "parent": "number", "start": "number", "end": "number", "replaces": "number", "missed": {"list": "number"}, "is_flooded": "boolean"},

  GeoOrigin: {"latitude": "number", "longitude": "number", "globe": "boolean"},

  Goal: {"name": "string", "title": "string", "state": {"is": ["passed", "failed", "not checked"]}, "sentence": "string", "failure": {"any": ["FailingRun", "null"]}},

  GoalBound: {"metric": "string", "at_most": {"any": ["undefined", {"any": ["number", "null"]}]}, "at_least": {"any": ["undefined", {"any": ["number", "null"]}]}, "share": {"any": ["undefined", {"any": ["number", "null"]}]}},

  HealingFigures: {"t": "number", "cause": {"any": [{"map": "unknown"}, "null"]}, "named": {"any": [{"map": "unknown"}, "null"]}, "more": "number", "healed": {"any": ["boolean", "null"]}, "promised": {"any": ["boolean", "null"]}, "seconds": "number", "final": "boolean", "interrupted": "boolean", "pending": "number", "expected": "number", "delivered": "number", "missed": "number"},

  Health: {"ok": {"is": [true]}, "version": "string", "sessions": "number", "viewers": "number", "uptime_s": "number", "lan_url": {"any": ["string", "null"]}, "page_file": "boolean", "docs": "boolean"},

  Hello: {"type": {"is": ["hello"]}, "v": "number", "token": {"any": ["string", "null"]}, "pieces": "boolean", "air": "boolean", "client": {"any": ["string", "null"]}},

  History: {"type": {"is": ["history"]}, "t": {"list": "number"}, "wrong": {"list": {"list": "number"}}, "since": {"list": {"any": ["number", "null"]}}, "publications": "Reached", "attached": "Attached", "log": {"list": {"any": ["SendLine", "ReceiveLine", "LossLine", "DeliveryLine", "LayerLine", "PublicationLine", "CompletionLine"]}}, "named": {"map": {"map": "unknown"}}, "effects": {"list": "CommandEffect"}},

  Hunt: {"t": "number", "state": {"is": ["open", "found", "given up"]}, "guesses": "number", "latest": {"list": "string"}, "close": "boolean"},

  InFlight: {"t": "number", "shared_medium": "boolean", "counts": {"map": "number"}, "held": "number", "matching": "number", "offset": "number", "messages": {"list": "MessageInFlight"}},

  Incomparable: {"reason": "string", "instead": {"any": ["string", "null"]}},

  Inspect: {"type": {"is": ["inspect"]}, "node": "string", "t": "number", "name": "string", "layers": {"list": "LayerFacts"}, "subscriptions": {"list": "string"}, "table": {"any": ["Table", "null"]}, "messages": {"list": {"any": ["SendLine", "ReceiveLine", "LossLine", "DeliveryLine", "LayerLine", "PublicationLine", "CompletionLine"]}}, "radio_use": "Usage", "budget": {"any": ["NodeBudget", "null"]}, "sleep": {"any": ["undefined", {"any": ["SleepingRadios", "null"]}]}},

  IntervalNews: {"type": {"is": ["intervals"]}, "is_whole": "boolean", "intervals": "Intervals"},

  Intervals: {"number": "number", "t": "number", "node": "number", "owners": {"list": "number"}, "copies": {"list": "RingCopy"}, "ends": {"list": "CopyEnd"}, "gaps": {"list": "Gap"}, "left_out": "number"},

  Job: {"id": "string", "name": "string", "state": {"is": ["queued", "running", "done", "failed", "cancelled"]}, "made": "string", "runs": "number", "points": "number", "done": "number", "failed": "number", "per_s": {"any": ["number", "null"]}, "left_s": {"any": ["number", "null"]}, "doing": {"any": ["string", "null"]}, "queue_place": {"any": ["number", "null"]}, "reason": {"any": ["string", "null"]}, "kept_runs": "number", "summary_version": "number", "yours": "boolean", "is_snapshot": "boolean", "has_own_goal": "boolean", "engine": "string", "outdated": "boolean", "format_warning": {"any": ["string", "null"]}},

  Jump: {"node": "number", "position": "number", "why": {"is": ["shorter", "beyond", "barred", "off-path", "failed", "farther"]}},

  LayerFacts: {"name": "string", "title": "string", "wrong": "number", "facts": {"list": "Fact"}},

  LayerFigures: {"name": "string", "title": "string", "bytes": "number"},

  LayerLine: {"t": "number", "node": "number", "kind": {"is": ["layer"]}, "layer": "string", "wrong": "number", "seconds": {"any": ["number", "null"]}},

  LayerMessages: {"t": "number", "until": "number", "hops": {"list": "MessageHop"}},

  LayerStep: {"layer": "string", "phrase": "string", "timers": {"list": "LayerTimer"}},

  LayerTimer: {"name": "string", "phrase": "string", "value": "number", "unit": "string", "help": "string"},

  Lead: {"type": {"is": ["lead"]}, "session": "string", "ref": {"any": ["number", "null"]}},

  LeaseRules: {"message": "string", "lease": "LeaseTimer", "expiry": "LeaseTimer", "check": "LeaseTimer", "on_expiry": {"is": ["replace", "delete"]}, "stale_text": "string", "expiry_text": "string", "candidate_text": "string", "no_candidate_text": "string"},

  LeaseTimer: {"param": "string", "seconds": "number", "phrase": "string"},

  Led: {"type": {"is": ["led"]}, "session": "string"},

  Lesson: {"name": "string", "title": "string", "summary": "string", "rules": "string", "scenarios": {"list": {"map": "unknown"}}, "steps": {"list": "LessonStep"}, "challenge": {"any": ["Challenge", "null"]}},

  LessonCode: {"file": "string", "function": "string", "first": "number", "last": "number", "ran": {"list": "number"}},

  LessonLabel: {"at": {"list": "string"}, "text": "string"},

  LessonStep: {"title": "string", "run": "number", "start": "number", "end": "number", "point": {"list": "string"}, "before": {"list": "string"}, "after": {"list": "string"}, "prediction": {"any": ["Prediction", "null"]}, "code": {"list": "SourceLine"}, "source": {"any": ["LessonCode", "null"]}, "show": {"list": {"is": ["map", "ring", "unfolding", "tree", "positions", "control", "count", "story", "legend", "switch", "time", "layers", "messages", "battery"]}}, "labels": {"list": "LessonLabel"}},

  LessonTitle: {"name": "string", "title": "string", "summary": "string", "rules": "string"},

  LineValue: {"file": "string", "line": "number", "name": "string", "values": {"list": "RepeatedValue"}, "omitted": "number"},

  Link: {"type": {"is": ["link"]}},

  LinkLosses: {"everywhere": "number", "until_s": {"any": ["number", "null"]}, "links": {"list": "LossyLink"}, "left_out": "number"},

  Linked: {"type": {"is": ["linked"]}, "fragment": "string"},

  Loaded: {"mistake": {"any": ["Mistake", "null"]}, "printed": {"list": "Printed"}, "protocol": {"any": ["Protocol", "null"]}},

  Log: {"type": {"is": ["log"]}, "lines": {"list": {"any": ["SendLine", "ReceiveLine", "LossLine", "DeliveryLine", "LayerLine", "PublicationLine", "CompletionLine"]}}},

  Look: {"type": {"is": ["look"]}, "box": {"any": [{"list": "number"}, "null"]}, "pane": {"any": [{"is": ["network", "both", "overlay"]}, "null"]}, "selected": {"list": "string"}, "lesson": {"any": ["ShownStep", "null"]}},

  Looked: {"type": {"is": ["looked"]}, "box": {"any": [{"list": "number"}, "null"]}, "pane": {"any": [{"is": ["network", "both", "overlay"]}, "null"]}, "selected": {"list": "string"}, "lesson": {"any": ["ShownStep", "null"]}},

  LossLine: {"t": "number", "node": "number", "kind": {"is": ["loss"]}, "message": "string", "sender": "number", "reason": "number"},

  LossyLink: {"a": "number", "b": "number", "loss": "number", "back": "number", "until_s": {"any": ["number", "null"]}},

  MeshProposal: {"radio": {"map": "unknown"}, "protocol": "string"},

  MessageCount: {"sent": "number", "budget": "number"},

  MessageHop: {"message": "string", "sender": "string", "receiver": {"any": ["string", "null"]}, "start": "number", "end": {"any": ["number", "null"]}, "outcome": "string", "parent": {"any": ["number", "null"]}},

  MessageInFlight: {"seq": "number", "sender": "string", "receiver": "string", "message": "MessageValue", "due": "number", "held": "boolean", "nth": {"any": ["number", "null"]}},

  MessageValue: {"name": "string", "fields": {"list": "FieldValue"}},

  MetricMoment: {"t": "number", "over_s": {"any": ["number", "null"]}, "from_s": {"any": ["number", "null"]}, "to_s": {"any": ["number", "null"]}, "healed": {"any": ["boolean", "null"]}, "fault": {"any": [{"map": "unknown"}, "null"]}, "more": "number", "cause": "string", "detail": "string", "publication": {"any": ["number", "null"]}, "node": {"any": ["string", "null"]}},

  Migration: {"t": "number", "node": "number", "parent": "number", "message": "string", "sent": "number", "route": {"list": {"list": "number"}}, "turned": {"list": "TurnedHop"}, "stored": {"list": "StoredSent"}, "arrived": "number"},

  MissedPublication: {"number": "number", "t": "number"},

  Mistake: {"line": "number", "message": "string", "remedy": "string", "detail": "string", "begins_with_name": "boolean"},

  MomentAsked: {"fragment": "string", "question": "string"},

  More: {"type": {"is": ["more"]}},

  MovementFile: {"base64": {"any": ["string", "null"]}, "text": {"any": ["string", "null"]}, "filename": "string", "format": "string", "columns": {"list": "string"}, "sheet": "string", "header": {"any": ["number", "null"]}, "nodes": {"any": [{"list": "string"}, "null"]}, "origin": {"any": ["GeoOrigin", "ProjectedOrigin", "null"]}},

  NamedNeighbour: {"node": "number", "name": "string"},

  NetworkFacts: {"nodes": "number", "links": "number", "components": {"list": "number"}, "degree": "number", "max_degree": "number", "diameter": "number", "is_diameter_exact": "boolean"},

  NetworkFormat: {"name": "string", "title": "string", "writable": "boolean", "extensions": {"list": "string"}, "has_columns": "boolean", "moves": "boolean"},

  NewSession: {"scenario": {"any": [{"map": "unknown"}, "null"]}, "link": {"any": ["string", "null"]}, "example": {"any": ["string", "null"]}, "play": {"any": ["boolean", "null"]}, "hurry": "boolean", "from_s": {"any": ["number", "null"]}, "digest": {"any": ["string", "null"]}},

  NewSubscription: {"t": "number", "nodes": {"list": "number"}, "changed": {"list": "ChangedEntry"}, "other_changes": "number", "announcement": {"any": ["Announcement", "null"]}},

  NextHops: {"subscriber": "number", "brokers": {"list": "number"}, "hops": {"list": "number"}, "migration": {"any": ["Migration", "null"]}},

  NoPreview: {"reason": {"is": ["too-large", "playing", "testbed", "hidden-fault", "question", "unsaved", "error", "refused", "busy"]}, "message": "string", "brief": "string"},

  NodeBudget: {"node": "string", "air_time_share": "number", "battery_days": {"any": ["number", "null"]}, "channel_utilisation": {"any": ["undefined", {"any": ["number", "null"]}]}, "radio_on_share": {"any": ["undefined", {"any": ["number", "null"]}]}},

  Obstacle: {"reason": "string", "way_out": "string"},

  OldEntries: {"positions": {"list": "number"}, "fresh": {"any": ["number", "null"]}, "stale": {"any": ["number", "null"]}, "with_candidate": {"any": ["number", "null"]}, "other_wrong": "number", "replaced": {"any": ["ReplacedEntries", "null"]}, "publications": {"list": "Waste"}, "wasted": {"any": ["number", "null"]}},

  OptimalRoute: {"links": {"any": [{"list": {"list": "string"}}, "null"]}, "is_exact": "boolean"},

  Origin: {"t": "number", "text": "string", "messages": {"list": "OriginMessage"}},

  OriginMessage: {"name": "string", "sender": "string", "receiver": "string", "sent": "number", "received": "number"},

  Outlook: {"state": {"is": ["promised", "unpromised", "lossy", "overdue"]}, "reason": "string", "damage": {"list": {"is": ["links", "memory", "messages"]}}},

  Output: {"mistake": {"any": ["Mistake", "null"]}, "printed": {"list": "Printed"}},

  OwnMetric: {"title": "string", "unit": "string"},

  OwnMetricFigure: {"title": "string", "unit": "string", "value": {"any": ["number", "null"]}},

  OwnValues: {"roles": {"list": {"any": ["string", "null"]}}, "tx_dbm": {"list": "number"}, "gain_dbi": {"list": "number"}, "antenna_height_m": {"list": "number"}, "uses_heights": "boolean", "has_signals": "boolean", "snr_db": {"list": {"any": ["number", "null"]}}, "noise_dbm": {"any": ["number", "null"]}},

  Param: {"name": "string", "layer": "string", "kind": {"is": ["int", "float", "choice", "node", "text"]}, "group": {"is": ["timer", "setting", "limit"]}, "default": "unknown", "title": "string", "help": "string", "lo": "number", "hi": "number", "unit": "string", "symbol": "string", "role": "string", "multiple_of": "string", "choices": {"list": "Choice"}, "optional": {"any": ["undefined", {"any": ["boolean", "null"]}]}, "is_set": {"any": ["undefined", {"any": ["boolean", "null"]}]}, "is_size": {"any": ["undefined", {"any": ["boolean", "null"]}]}, "infinities": {"any": ["undefined", {"any": [{"list": "string"}, "null"]}]}, "functions": {"any": ["undefined", {"any": [{"map": {"list": "string"}}, "null"]}]}},

  PassedSearch: {"family": "string", "title": "string", "complete": "boolean", "bounds": "string", "cases": "number", "states": "number"},

  Pause: {"type": {"is": ["pause"]}},

  Pieces: {"type": {"is": ["pieces"]}, "size": "number", "is_text": "boolean"},

  Ping: {"type": {"is": ["ping"]}, "ref": "number"},

  Play: {"type": {"is": ["play"]}},

  Point: {"type": {"is": ["point"]}, "x": {"any": ["number", "null"]}, "y": {"any": ["number", "null"]}, "node": {"any": ["string", "null"]}},

  Pointed: {"type": {"is": ["pointed"]}, "x": {"any": ["number", "null"]}, "y": {"any": ["number", "null"]}, "node": {"any": ["string", "null"]}},

  Poll: {"id": "string", "asked": "Ask", "votes": "number", "result": {"any": [{"list": "Tally"}, "null"]}, "waiting": "number"},

  Polled: {"type": {"is": ["polled"]}, "poll": {"any": ["Poll", "null"]}},

  Pong: {"type": {"is": ["pong"]}, "ref": "number"},

  Prediction: {"question": "string", "options": {"list": "string"}, "right": {"any": ["number", "null"]}},

  Preview: {"type": {"is": ["preview"]}, "ref": "number", "node": {"any": ["string", "null"]}, "channel": {"any": ["string", "null"]}, "content": {"any": [{"map": "unknown"}, "null"]}, "fail": {"list": "string"}, "move": {"any": ["PreviewMove", "null"]}, "publishes": "boolean", "holds": "boolean"},

  PreviewHop: {"t": "number", "sender": "number", "receiver": "number", "from_pos": "number", "to_pos": "number", "kind": "number", "lost": "string", "on_route": "boolean"},

  PreviewMove: {"node": "string", "x": "number", "y": "number"},

  PreviewOutcome: {"node": "string", "channel": "string", "subscribers": {"list": "SubscriberGroup"}, "delivered": {"map": "Delivered"}, "is_by_subscriber": {"any": ["undefined", "boolean"]}, "transmissions": {"any": ["number", "null"]}, "finished": "boolean", "hops": {"list": "PreviewHop"}, "left_out": "number", "air": {"any": ["Air", "null"]}, "intervals": {"any": ["undefined", {"any": ["Intervals", "null"]}]}},

  Previewed: {"type": {"is": ["previewed"]}, "ref": "number", "t": "number", "outcomes": {"list": "PreviewOutcome"}, "by_chance": "boolean", "none": {"any": ["NoPreview", "null"]}, "moved": {"any": ["PreviewedMove", "null"]}},

  PreviewedLink: {"node": "number", "dbm": {"any": ["number", "null"]}, "margin_db": {"any": ["number", "null"]}},

  PreviewedMove: {"links": {"list": "PreviewedLink"}, "before": {"list": "number"}, "partitions": "number", "joined": "number", "split": "number"},

  Printed: {"line": "number", "text": "string"},

  Problem: {"path": "string", "value": "string", "allowed": "string", "message": "string", "kind": {"any": ["undefined", {"any": [{"is": ["plug-in", "no-such-publication"]}, "null"]}]}, "searched": {"any": ["undefined", {"any": ["Searched", "null"]}]}},

  ProjectedOrigin: {"x": "number", "y": "number"},

  Promise: {},

  PromiseCase: {"promise": "string", "title": "string", "meaning": "string", "counterexample": {"any": ["Demo", "null"]}, "reconstructed": "boolean"},

  PromiseResult: {"promise": "string", "title": "string", "state": {"is": ["ok", "failed", "not promised", "not tested"]}, "cases": "number", "deliveries": "number", "reason": "string", "reconstructed": "boolean"},

  Proposal: {"change": {"map": "unknown"}, "notes": {"list": "string"}, "warnings": {"list": "string"}, "warning_details": {"list": "WarningDetail"}, "automatic": {"map": "unknown"}, "direct_links": {"any": ["DirectLinks", "null"]}, "problem": {"any": ["Problem", "null"]}, "reason": "string", "way_out": {"any": ["WayOut", "null"]}},

  Protocol: {"name": "string", "title": "string", "summary": "string", "source": "string", "short_title": "string", "published": "string", "full_name": "string", "family": "string", "how": "string", "assumes": {"list": "string"}, "weaknesses": {"map": "string"}, "stabilises": "boolean", "wholly_judged": "boolean", "compiled": "boolean", "corruptible": "boolean", "services": {"list": {"is": ["subscribe", "unsubscribe", "publish"]}}, "has_table": "boolean", "timers": {"list": "string"}, "by_content": "boolean", "losses": {"list": "number"}, "replaceable": "boolean", "metrics": {"any": ["undefined", {"any": [{"map": "OwnMetric"}, "null"]}]}, "layers": {"list": "DeclaredLayer"}, "messages": {"list": "DeclaredMessage"}, "params": {"list": "Param"}, "overlays": {"map": {"map": "string"}}},

  ProtocolAsked: {"params": {"map": "unknown"}},

  ProtocolSource: {"files": {"list": "SourceFile"}, "note": "string", "start": {"any": ["CodePlace", "null"]}},

  Publication: {"type": {"is": ["publication"]}, "id": "string", "number": "number", "t": "number", "node": "string", "channel": "string", "data": "unknown", "subscribers": {"list": "SubscriberGroup"}, "delivered": {"map": "Delivered"}, "duplicates": "number", "messages": "number", "done": "boolean", "final": "boolean", "is_broadcast": {"any": ["undefined", "boolean"]}, "is_by_subscriber": {"any": ["undefined", "boolean"]}},

  PublicationLine: {"t": "number", "node": "number", "kind": {"is": ["publication"]}, "publication": "string", "channel": "string", "expected": "number"},

  RadioAsked: {"radio": {"map": "unknown"}},

  RadioSummary: {"summary": "string", "range_m": {"any": ["number", "null"]}},

  RadioUse: {"type": {"is": ["radio-use"]}, "t": "number", "total": "Usage", "busiest": "string", "most_energy_j": "number", "tint": {"any": [{"is": ["bytes", "air_time_s", "energy_j", "radio_on_share"]}, "null"]}, "values": {"list": "number"}, "budget": {"any": ["NodeBudget", "null"]}, "first_empty": {"any": ["NodeBudget", "null"]}, "warnings": {"list": "string"}, "warning_details": {"list": "WarningDetail"}, "sleep": {"any": ["undefined", {"any": ["SleepingRadios", "null"]}]}},

  Reached: {"first": "number", "t": {"list": "number"}, "expected": {"list": "number"}, "reached": {"list": "number"}, "on_its_way": {"list": "number"}, "kept": {"list": "number"}},

  ReceiveLine: {"t": "number", "node": "number", "kind": {"is": ["receive"]}, "message": "string", "sender": "number"},

  Recovery: {"t": "number", "caused_by": {"map": "number"}, "seconds": {"list": {"any": ["number", "null"]}}, "rounds": {"list": {"any": ["number", "null"]}}, "relapsed_s": {"any": ["number", "null"]}, "unsettled_s": {"any": ["number", "null"]}, "cause": {"any": ["number", {"map": "unknown"}, "null"]}, "more": "number", "reading": {"any": ["RecoveryReading", "null"]}, "steps": {"any": ["undefined", {"any": ["RepairSteps", "null"]}]}, "misses": "FaultMisses", "recent_misses": "number", "has_misses": {"any": ["undefined", {"any": ["boolean", "null"]}]}, "subscription_misses": {"any": ["undefined", {"any": ["FaultMisses", "null"]}]}},

  RecoveryReading: {"phase": {"is": ["growing", "healing", "legitimate", "relapse", "unjudged"]}, "kind": {"is": ["start", "fault", "subscription"]}, "cause": {"any": ["number", {"map": "unknown"}, "null"]}, "more": "number", "caused_s": "number", "unsettled_s": "number", "wrong_since_s": {"any": ["number", "null"]}, "counted_from_s": "number", "correct_since_s": {"any": ["number", "null"]}, "took_s": {"any": ["number", "null"]}, "final": "boolean", "final_layers": "number", "faults_until_s": {"any": ["undefined", "number"]}, "is_cut_off": {"any": ["undefined", "boolean"]}},

  Redo: {"type": {"is": ["redo"]}, "ref": "number"},

  Rename: {"type": {"is": ["rename"]}, "branch": "number", "name": "string"},

  ReopenPoll: {"type": {"is": ["reopen-poll"]}, "poll": "string", "asked": "Ask"},

  Reordering: {"states": "number", "sentence": "string", "scenario": {"any": [{"map": "unknown"}, "null"]}},

  RepairSteps: {"from_s": "number", "periods": {"list": "StepPeriod"}, "left_out": "number", "totals": "StepTotals", "healing": "StepTotals", "correct_since_s": {"any": ["number", "null"]}, "final": "boolean", "current": {"any": ["number", "null"]}, "returned": "boolean", "relapses": "number", "was_wrong": "boolean", "sample_s": "number", "failed": {"any": ["FailedPart", "null"]}},

  RepeatedValue: {"value": "string", "times": "number"},

  ReplacedEntries: {"count": "number", "expired": "number", "empty": "number", "wrong": "number", "next_nodes": {"list": "number"}},

  Replacement: {"t": "number", "before": "number", "after": "number", "age_s": {"any": ["number", "null"]}, "cause": {"is": ["check", "message", "timer"]}, "message": "string"},

  RestartAsked: {"scenario": {"any": [{"map": "unknown"}, "null"]}, "link": {"any": ["string", "null"]}, "example": {"any": ["string", "null"]}, "play": {"any": ["boolean", "null"]}, "hurry": "boolean", "from_s": {"any": ["number", "null"]}, "digest": {"any": ["string", "null"]}, "token": "string"},

  Result: {"state": {"is": ["open", "solved", "refused", "other run"]}, "value": {"any": ["number", "null"]}, "text": "string", "reason": "string", "is_solution": "boolean"},

  RingCopy: {"t": "number", "sender": "number", "receiver": "number", "start": "number", "goal": "number", "end": "number", "parent": "number", "replaces": "number", "length": "number", "next": "number", "jumps": {"list": "Jump"}, "more_jumps": "number", "is_farthest": "boolean", "fault": {"is": ["", "goal-outside", "left", "overlap"]}, "passed": {"list": "number"}},

  RingEntries: {"channel": "string", "entries": {"list": "RingEntry"}, "subscription": {"any": ["NewSubscription", "null"]}, "is_repair": {"any": ["undefined", "boolean"]}, "focus": {"any": ["undefined", "EntryName"]}},

  RingEntry: {"node": "number", "key": "number", "position": "number", "next": "number", "candidate": "number", "is_wrong": "boolean", "next_node": {"any": ["undefined", "number"]}, "candidate_node": {"any": ["undefined", "number"]}, "lease": {"any": ["undefined", "EntryLease"]}, "candidate_t": {"any": ["undefined", "number"]}, "old_node": {"any": ["undefined", "number"]}, "replaced": {"any": ["undefined", "Replacement"]}},

  Routes: {"type": {"is": ["routes"]}, "next_hops": {"any": ["NextHops", "null"]}, "ring": {"any": ["RingEntries", "null"]}, "unsubscription": {"any": ["Unsubscription", "null"]}, "leases": {"any": ["LeaseRules", "null"]}},

  Row: {"cells": {"list": "string"}, "wrong": "boolean", "in_use": "boolean", "key": "number", "details": {"list": "CellDetails"}},

  RuleCall: {"node": "string", "cause": {"is": ["message", "timer", "command", "own-message", "returned", "start"]}, "sender": {"any": ["string", "null"]}, "message": {"any": ["MessageValue", "null"]}, "rule": {"any": ["CodePlace", "null"]}, "lines": {"list": "FileLines"}, "values": {"list": "LineValue"}, "lines_without_values": "number", "outputs": {"list": "RuleOutput"}, "more_outputs": "number", "changes": {"list": "VariableChange"}, "more_changes": "number", "slot": {"any": ["number", "null"]}, "neighbours": {"list": "string"}, "tables": {"list": "StateTable"}},

  RuleOutput: {"how": {"is": ["broadcast", "unicast", "send", "forward", "after", "timer", "deliver"]}, "to": {"any": ["string", "null"]}, "message": "MessageValue", "place": {"any": ["CodePlace", "null"]}},

  RunState: {"type": {"is": ["run"]}, "t": "number", "present": {"any": ["number", "null"]}, "jumps": "number", "playing": "boolean", "speed": "number", "hurrying": {"any": ["number", "null"]}, "achieved": "number", "held": "boolean", "digest": "string", "events": "number", "viewers": "number", "followers": "number", "counts": {"map": "number"}, "transmissions": "number", "travel": {"map": "Travel"}, "dropped": {"map": "number"}, "ended": "boolean", "until": {"any": ["Until", "null"]}, "at_breakpoint": "boolean", "replaying": {"any": ["number", "null"]}, "verified": {"any": ["boolean", "null"]}, "changed": "boolean", "undoable": "number", "redoable": "number", "saved": "boolean", "recovery": "Recovery", "outlook": {"any": ["Outlook", "null"]}, "flooded": {"any": ["Flooded", "null"]}, "special": {"list": "SpecialNode"}, "waiting": {"list": "string"}, "previews_for": {"is": ["all", "owner", "nobody"]}, "measuring": "boolean", "by_quality": "boolean", "measured_at": "number", "stopped": "string", "stop": {"any": ["Stop", "null"]}, "hunt": {"any": ["Hunt", "null"]}, "losses": {"any": ["undefined", {"any": ["LinkLosses", "null"]}]}, "warnings": {"list": "string"}, "warning_details": {"list": "WarningDetail"}},

  ScenarioAsked: {"scenario": {"map": "unknown"}},

  SearchResult: {"family": "string", "title": "string", "state": {"is": ["complete", "cut short", "failed", "unconfirmed", "not finished"]}, "nodes": "number", "bounds": "string", "cases": "number", "states": "number", "covered": "string", "fixed": "string", "note": "string"},

  Searched: {"from_s": "number", "to_s": "number", "cut_short": "boolean"},

  Seek: {"type": {"is": ["seek"]}, "t": {"any": ["number", "null"]}},

  Select: {"type": {"is": ["select"]}, "node": {"any": ["string", "null"]}, "channel": {"any": ["string", "null"]}},

  SendLine: {"t": "number", "node": "number", "kind": {"is": ["send"]}, "message": "string", "to": "number", "over": "string", "fields": {"map": "unknown"}},

  SentMessages: {"message": "string", "count": "number"},

  SessionInfo: {"id": "string", "name": "string", "protocol": "string", "nodes": "number", "t": "number", "digest": "string", "viewers": "number", "playing": "boolean", "parked": "boolean"},

  SettledDeliveries: {"publications": "number", "expected": "number", "delivered": "number", "subscribed": "number", "received": "number"},

  SharedLink: {"fragment": "string", "length": "number", "url_path": "string", "digest": "string", "end_s": "number", "engine": "string", "short": "boolean"},

  SharedMoment: {"t": "number", "from_s": "number", "question": "string"},

  ShortLink: {"hash": "string", "path": "string", "kept_until": "string"},

  Show: {"type": {"is": ["show"]}, "messages": {"list": "string"}, "losses": "boolean", "totals": "boolean", "tint": {"any": [{"is": ["bytes", "air_time_s", "energy_j", "radio_on_share"]}, "null"]}, "towards": {"any": ["string", "null"]}, "entries": {"any": ["string", "null"]}},

  ShownStep: {"name": "string", "step": "number", "has_run": "boolean", "solved_with": {"any": ["string", "null"]}},

  SleepingRadios: {"warmup_s": "number", "mean_radio_on_share": {"any": ["number", "null"]}, "most_awake": {"any": ["NodeBudget", "null"]}, "is_overloaded": "boolean", "has_traffic_gap": "boolean"},

  SourceFile: {"file": "string", "text": "string", "layers": {"list": "string"}},

  SourceLine: {"text": "string", "ran": "boolean"},

  SpecialNode: {"node": "string", "role": "string", "of": "string"},

  Speed: {"type": {"is": ["speed"]}, "value": "number"},

  Standing: {"reach": {"any": ["number", "null"]}, "best_reach": {"any": ["number", "null"]}, "deliveries": {"any": ["number", "null"]}, "most_deliveries": {"any": ["number", "null"]}, "in_time": {"any": ["number", "null"]}, "most_in_time": {"any": ["number", "null"]}, "is_starred": "boolean", "caveats": {"list": {"is": ["behind", "low", "fewer-deliveries", "postponed", "unknown"]}}, "reachability": {"is": ["complete", "equal", "different", "unknown", "nodes"]}},

  StateCell: {"value": "string", "old": {"any": ["string", "null"]}},

  StateColumn: {"name": "string", "label": "string"},

  StateRow: {"label": "string", "cells": {"list": "StateCell"}},

  StateTable: {"title": "string", "files": {"list": "string"}, "index": "string", "columns": {"list": "StateColumn"}, "rows": {"list": "StateRow"}, "has_more": "boolean", "has_unused": "boolean"},

  Step: {"type": {"is": ["step"]}, "what": {"is": ["event", "round", "second"]}, "back": "boolean"},

  StepPeriod: {"from_s": "number", "to_s": "number", "layer": {"any": ["number", "null"]}, "kind": {"is": ["repair", "earlier", "relapse", "subscription", "correct"]}},

  StepTotals: {"layers_s": {"list": "number"}, "correct_s": "number"},

  StepTrace: {"t": "number", "events": "number", "commands": {"list": "string"}, "calls": {"list": "RuleCall"}, "more_calls": "number"},

  Stop: {"text": "string", "form": {"any": [{"is": ["network", "protocol", "radio", "traffic"]}, "null"]}, "field": {"any": ["string", "null"]}, "kind": {"is": ["message-storm", "code-error", "scenario-error"]}, "reason": "string"},

  StoredLink: {"fragment": "string", "kept_until": "string"},

  StoredSent: {"node": "number", "count": "number"},

  SubscriberGroup: {"state": {"is": ["arrived", "on-its-way", "kept", "missed", "out-of-reach", "switched-off"]}, "expected": "boolean", "ids": {"list": "string"}},

  SweepAutomatic: {"values": {"map": {"list": "unknown"}}, "ignored": {"map": "string"}},

  SweepAvailability: {"refusal": {"any": ["string", "null"]}, "warning": {"any": ["string", "null"]}, "needs_key": "boolean"},

  SweepDifference: {"point_a": "number", "point_b": "number", "metric": "string", "n": "number", "mean": {"any": ["number", "null"]}, "ci95_low": {"any": ["number", "null"]}, "ci95_high": {"any": ["number", "null"]}},

  SweepDimension: {"key": "string", "title": "string", "noun": "string", "along": {"list": "string"}, "unit": "string", "numeric": "boolean", "amount": "string", "values": {"list": {"any": ["string", "number", "number", "boolean"]}}, "names": {"list": "string"}, "labels": {"list": "string"}, "protocols": {"any": ["undefined", {"any": [{"list": "string"}, "null"]}]}},

  SweepDots: {"run": {"list": "number"}, "point": {"list": "number"}, "seed": {"list": "number"}, "value": {"list": "number"}, "of": "number", "points": {"any": ["undefined", {"any": [{"list": "SweepPoint"}, "null"]}]}},

  SweepEstimate: {"runs": "number", "kept_runs": "number", "points": "number", "seconds": {"any": ["number", "null"]}, "disk_mb": "number", "method": "string", "workers": "number", "metrics": {"list": "string"}, "measurable": {"list": "string"}, "measures": {"map": "SweepMeasure"}, "warnings": {"list": "string"}, "warning_details": {"list": "WarningDetail"}},

  SweepFailure: {"run": "number", "point": "number", "seed": "number", "error": "string"},

  SweepGoal: {"minimise": {"any": ["undefined", {"any": ["string", "null"]}]}, "maximise": {"any": ["undefined", {"any": ["string", "null"]}]}, "bounds": {"list": "GoalBound"}, "choose": {"list": "string"}},

  SweepGone: {"id": "string"},

  SweepIncomparable: {"metric": "string", "axis": "string", "reason": "string", "instead": {"any": ["string", "null"]}, "points": {"list": "number"}},

  SweepInterval: {"n": "number", "mean": {"any": ["number", "null"]}, "sd": {"any": ["number", "null"]}, "ci95_low": {"any": ["number", "null"]}, "ci95_high": {"any": ["number", "null"]}},

  SweepLoss: {"state": {"is": ["unmeasured", "harmless", "painted"]}, "gap": {"any": [{"is": ["failed", "pending", "nothing expected", "too few seeds"]}, "null"]}, "cut_off": "number", "lost": "number", "total": "number", "seeds": "number", "measured": {"any": ["number", "null"]}, "margin": {"any": ["number", "null"]}, "run": {"any": ["number", "null"]}},

  SweepLossMap: {"point": "number", "is_lossy": "boolean", "baseline": {"any": ["number", "null"]}, "nodes": {"list": "SweepLoss"}},

  SweepLosses: {"maps": {"list": "SweepLossMap"}, "of": "number"},

  SweepMeasure: {"title": "string", "unit": {"any": ["undefined", {"any": ["string", "null"]}]}, "of_delivered": {"any": ["undefined", {"any": ["boolean", "null"]}]}, "is_optimum": {"any": ["undefined", {"any": ["boolean", "null"]}]}},

  SweepNames: {"axes": {"list": "SweepDimension"}, "measures": {"map": "SweepMeasure"}},

  SweepNetwork: {"facts": "NetworkFacts", "depth": {"any": ["number", "null"]}, "picture": {"any": ["SweepPicture", "null"]}},

  SweepPicture: {"x": {"list": "number"}, "y": {"list": "number"}, "links": {"list": "number"}, "parent": {"any": [{"list": "number"}, "null"]}, "roots": {"list": "number"}, "ids": {"list": "string"}, "names": {"list": "string"}, "unit_m": {"any": ["number", "null"]}, "publishers": {"any": [{"list": "string"}, "null"]}, "subscribers": {"any": [{"list": "string"}, "null"]}, "roles_seed": {"any": ["number", "null"]}},

  SweepPoint: {"point": "number", "values": {"map": {"any": ["string", "number", "number", "boolean", "null"]}}, "metrics": {"map": "SweepSpread"}, "reach": {"any": ["number", "null"]}, "standings": {"map": "Standing"}, "recovery_standings": {"any": ["undefined", {"map": "Standing"}]}, "metric_standings": {"any": ["undefined", {"map": {"map": "Standing"}}]}},

  SweepRelative: {"points": {"list": "SweepRelativePoint"}, "dots": "SweepDots"},

  SweepRelativePoint: {"point": "number", "reference": "number", "spread": "SweepSpread", "difference": "SweepInterval"},

  SweepRun: {"run": "number", "point": "number", "seed": "number", "values": {"map": {"any": ["string", "number", "number", "boolean", "null"]}}, "metrics": {"map": {"any": ["number", "null"]}}, "reach": {"any": ["number", "null"]}, "method": "string", "engine": "string", "digest": {"any": ["string", "null"]}, "error": {"any": ["string", "null"]}, "warnings": {"any": ["string", "null"]}, "worst_s": {"any": ["number", "null"]}, "worst_why": {"any": ["string", "null"]}, "automatic": {"any": ["undefined", {"map": "unknown"}]}, "document": {"map": "unknown"}, "no_replay": {"any": ["undefined", {"any": ["Problem", "null"]}]}},

  SweepSpread: {"n": "number", "mean": {"any": ["number", "null"]}, "sd": {"any": ["number", "null"]}, "ci95_low": {"any": ["number", "null"]}, "ci95_high": {"any": ["number", "null"]}, "min": {"any": ["number", "null"]}, "max": {"any": ["number", "null"]}, "q": {"any": [{"list": "number"}, "null"]}, "median_run": {"any": ["number", "null"]}, "worst_run": {"any": ["number", "null"]}, "unhealed": {"any": ["number", "null"]}},

  SweepSummary: {"engine": "string", "runs_done": "number", "runs_failed": "number", "first_error": {"any": ["string", "null"]}, "runs_warned": "number", "first_warning": {"any": ["string", "null"]}, "warnings": {"list": "SweepWarning"}, "reach_warning": {"any": ["string", "null"]}, "has_approximate_optima": {"any": ["undefined", {"any": ["boolean", "null"]}]}, "incomparable": {"any": ["undefined", {"list": "SweepIncomparable"}]}, "automatic": {"any": ["undefined", {"map": {"list": "unknown"}}]}, "points": {"list": "SweepPoint"}, "differences": {"list": "SweepDifference"}, "truncated": "boolean"},

  SweepValues: {"problems": {"list": {"any": ["string", "null"]}}},

  SweepWarning: {"kind": {"any": ["string", "null"]}, "runs": "number", "points": {"any": ["number", "null"]}, "message": "string", "text": {"any": ["undefined", {"any": ["string", "null"]}]}},

  Switch: {"type": {"is": ["switch"]}, "ref": "number", "branch": "number"},

  Table: {"title": "string", "columns": {"list": "string"}, "rows": {"list": "Row"}, "note": "string", "channel": {"any": ["string", "null"]}, "remark": "string"},

  Tally: {"answer": {"list": "string"}, "votes": "number"},

  Thumbnail: {"x": {"list": "number"}, "y": {"list": "number"}, "symbols": {"list": {"is": ["forwards", "subscriber", "broker", "special", "publisher", "publisher-subscriber", "delivered", "missed", "wrong", "failed"]}}, "links": {"list": "number"}, "structure": {"list": "number"}, "route": {"list": "number"}, "is_ring": "boolean", "unit_m": {"any": ["number", "null"]}, "flood": {"any": ["ThumbnailFlood", "null"]}, "first_empty": {"any": ["number", "null"]}, "intervals": {"any": ["undefined", {"any": ["Intervals", "null"]}]}},

  ThumbnailFlood: {"senders": {"list": "number"}, "copies": {"list": "number"}, "collided": {"list": "number"}, "silent": {"list": "number"}},

  TrafficGap: {"edge": {"is": ["start", "end", "pause"]}, "t": "number"},

  Travel: {"overlay": "number", "underlay": "number", "access": "number"},

  TurnedHop: {"node": "number", "before": "number", "after": "number", "before_at": {"list": "number"}},

  TypicalMiss: {"publication": "number", "subscriber": "string"},

  Unavailable: {"networks": {"map": "Obstacle"}, "radios": {"map": "Obstacle"}, "protocols": {"map": "Obstacle"}},

  Undo: {"type": {"is": ["undo"]}, "ref": "number"},

  Unlinked: {"scenario": {"map": "unknown"}, "engine": "string", "digest": {"any": ["string", "null"]}, "end_s": {"any": ["number", "null"]}, "lead_s": {"any": ["number", "null"]}, "note": {"any": ["string", "null"]}},

  Unsubscription: {"t": "number", "channel": "string", "nodes": {"list": "number"}, "sent": {"any": [{"list": "SentMessages"}, "null"]}, "is_silent": {"any": ["boolean", "null"]}, "leaving_text": "string", "wrong_entries": {"any": ["number", "null"]}, "wrong_elsewhere": "number", "old": {"any": ["OldEntries", "null"]}},

  Until: {"type": {"is": ["until"]}, "what": {"is": ["layer", "receive", "miss", "time"]}, "name": "string", "t": "number"},

  UploadedNetwork: {"topology": {"map": "unknown"}, "facts": "NetworkFacts", "format": "string", "preview": "FilePreview", "notes": {"list": "string"}, "read_as": "string", "needs_range": "boolean", "drawing": "Drawing", "weak_links": {"any": ["number", "null"]}, "workload": {"map": "unknown"}, "mobility": {"any": [{"map": "unknown"}, "null"]}, "file_notes": {"list": "FileNote"}, "mesh": {"any": ["MeshProposal", "null"]}},

  Usage: {"bytes": "number", "publication_bytes": "number", "upkeep_bytes": "number", "air_time_s": "number", "receiving_s": "number", "listening_s": "number", "energy_j": "number", "listening_j": "number", "sleeping_s": "number"},

  VariableChange: {"name": "string", "label": "string", "old": "string", "new": "string"},

  Verdict: {"fails": "boolean", "t": "number", "node": {"any": ["string", "null"]}, "should": "string", "happened": "string"},

  VerdictAnswer: {"verdict": {"any": ["Verdict", "null"]}},

  Vote: {"type": {"is": ["vote"]}, "poll": "string", "voter": "string", "answer": {"list": "string"}, "serial": "number", "ref": {"any": ["number", "null"]}},

  Voted: {"type": {"is": ["voted"]}, "ref": "number", "state": {"is": ["open", "closed", "replaced", "lost"]}, "answer": {"any": [{"list": "string"}, "null"]}},

  WarningDetail: {"text": "string", "form": {"any": [{"is": ["network", "protocol", "radio", "traffic"]}, "null"]}, "field": {"any": ["string", "null"]}, "kind": {"is": ["removed-parameter", "after-the-end", "trace-times", "wildcards", "similar-channels", "positions", "ignored-data", "code", "protocol-check", "replaced-protocol", "small-table", "overflow", "neighbour-limit", "depth-limit", "reordering", "unreachable-nodes", "strict-threshold", "early-publications", "radio-range", "missing-links", "device-settings", "long-frames", "overload", "no-carrier-sense", "no-acks", "no-effect", "untraced", "duty-cycle", "sleep-overload", "briefly-on", "traffic-gap", "battery-current", "warm-up", "unknown-metric", "out-of-reach", "ignored-requests", "unfinished", "kept", "healing-not-final", "healing-overlaps"]}, "subject": "string", "key": "string"},

  Waste: {"number": "number", "sent": "number", "route": {"list": {"list": "number"}}, "begins": {"any": ["EntryName", "null"]}},

  WayOut: {"label": "string", "change": {"map": "unknown"}, "outcome": "string"},

  Welcome: {"type": {"is": ["welcome"]}, "v": "number", "session": "string", "role": {"is": ["owner", "watcher"]}, "engine": "string", "scenario": {"map": "unknown"}, "automatic": {"map": "unknown"}, "defaults": {"map": "unknown"}, "first_command": "number", "protocol": "Protocol", "has_air_time": "boolean", "time_scale": "number", "hop_scale": "number", "workload_nodes": {"map": {"list": "string"}}, "columns": {"list": "string"}, "layers": {"list": "string"}, "layer_steps": {"any": ["undefined", {"list": "LayerStep"}]}, "world": "World", "run": "RunState", "history": "History", "branches": "Branches", "publications": {"list": "Publication"}, "expected_digest": {"any": ["string", "null"]}, "note": {"any": ["string", "null"]}, "moment": {"any": ["SharedMoment", "null"]}, "set_back": {"any": ["number", "null"]}, "compared": {"list": "ComparedInfo"}, "poll": {"any": ["Poll", "null"]}, "closed_questions": {"list": "string"}, "real_commands": {"any": [{"list": "string"}, "null"]}},

  Why: {"id": "string", "channel": "string", "t": "number", "node": "string", "until": "number", "expected": "number", "out_of_reach": "number", "ring": {"any": ["number", "null"]}, "failed_nodes": {"list": "string"}, "failed_links": {"list": {"list": "string"}}, "network": "WhyNetwork", "rows": {"list": "WhyRow"}, "hops": {"list": "WhyHop"}, "air": {"any": ["Air", "null"]}, "intervals": {"any": ["Intervals", "null"]}, "cause": {"any": ["WhyCause", "null"]}},

  WhyBelief: {"layer": "string", "variable": "string", "label": "string", "about": {"any": ["string", "null"]}, "believed": "string", "truth": "string", "tiles": {"list": "string"}, "believed_positions": {"list": "number"}, "true_positions": {"list": "number"}, "since": {"any": ["number", "null"]}, "until": {"any": ["number", "null"]}},

  WhyCause: {"subscriber": "string", "sentence": "string", "also": {"list": "string"}, "confirmed": "boolean", "note": "string", "node": "string", "t": "number", "link": {"any": [{"list": "string"}, "null"]}, "belief": {"any": ["WhyBelief", "null"]}, "steps": {"list": "WhyStep"}, "deciding_step": "number", "corrections": {"list": "WhyCorrection"}},

  WhyCorrection: {"kind": {"is": ["message", "state", "command"]}, "t": "number", "node": "string", "to": {"any": ["string", "null"]}, "text": "string", "beliefs": {"list": "WhyBelief"}},

  WhyEntry: {"node": "string", "t": "number", "key": "number", "columns": {"list": "string"}, "cells": {"list": "string"}, "wrong": "boolean"},

  WhyHop: {"message": "string", "sender": "string", "receiver": {"any": ["string", "null"]}, "start": "number", "end": {"any": ["number", "null"]}, "outcome": "string", "parent": {"any": ["number", "null"]}, "positions": {"any": [{"list": "number"}, "null"]}, "entry": {"any": ["WhyEntry", "null"]}, "rule": {"any": ["CodePlace", "null"]}},

  WhyNetwork: {"ids": {"list": "string"}, "x": {"list": "number"}, "y": {"list": "number"}, "links": {"list": "number"}, "absent": {"list": "number"}},

  WhyRow: {"node": "string", "state": {"is": ["on-its-way", "arrived", "kept", "missed"]}, "t": {"any": ["number", "null"]}, "way": {"list": "number"}, "stopped_at": {"any": ["string", "null"]}, "kind": "string", "title": "string", "text": "string", "about": {"list": "string"}, "entry": {"any": ["WhyEntry", "null"]}},

  WhyStep: {"kind": {"is": ["fault", "belief", "omitted", "misdirected", "lost", "observed", "learns"]}, "t": "number", "title": "string", "text": "string", "nodes": {"list": "string"}, "link": {"any": [{"list": "string"}, "null"]}},

  World: {"type": {"is": ["world"]}, "epoch": "number", "ids": {"list": "string"}, "names": {"list": "string"}, "x": {"list": "number"}, "y": {"list": "number"}, "z": {"any": [{"list": "number"}, "null"]}, "range_m": {"any": ["number", "null"]}, "mobile": {"list": "number"}, "links": {"list": "number"}, "direct_links": {"any": ["undefined", {"any": ["DirectLinks", "null"]}]}, "removed": {"list": "number"}, "root": "number", "channels": {"list": "string"}, "components": {"list": "number"}, "corners": {"list": "number"}, "quality": {"list": "number"}, "unit_m": {"any": ["number", "null"]}, "own": {"any": ["undefined", {"any": ["OwnValues", "null"]}]}},

} as const;
