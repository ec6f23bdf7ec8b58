// Written by tools/gen_wire.py from the models in backend/. Do not edit.
/* eslint-disable */

/** Where a run's missed deliveries stopped, and where its bytes went. Compared runs have the same rows. */
export interface Accounts {
  /** they add up to expected - delivered - awaited */
  causes: CauseFigures[];
  /** they add up to `bytes` */
  layers: LayerFigures[];
  /** no layer has a judge, so no cause names a layer */
  is_coarse: boolean;
}

/** The frames of one publication, and what became of them. Its own frames are in the order of their start. */
export interface Air {
  number: number;
  t: number;
  /** the publisher */
  node: number;
  /** whether frames occupy a shared medium */
  has_air_time: boolean;
  /** how much stronger than its rivals a frame must be; null: no fixed threshold */
  capture_db: number | null;
  frames: AirFrame[];
  receptions: AirReception[];
  losses: AirLoss[];
  waits: AirWait[];
  silences: AirSilence[];
  /** the number of further messages, beyond the limit */
  left_out: number;
  /** only if the radios sleep; a live session sends it once */
  sleep?: AirSleep;
}

/** One transmission. Each retry and each fragment is another frame. */
export interface AirFrame {
  sender: number;
  /** -1: a broadcast */
  to: number;
  start: number;
  /** without air time, when it is first due to arrive */
  end: number;
  /** its name; empty: the radio's own acknowledgement (ACK) */
  message: string;
  /** it is other traffic, which caused a wait or a loss */
  is_other: boolean;
  /** 0: the first attempt */
  retry: number;
  /** 0: the whole message, or its first fragment */
  fragment: number;
  /** the sleeping neighbours that wake while the frame is repeated */
  woken?: AirWoken[];
}

/** A node has missed a frame, or the acknowledgement of its own frame. The drop of a message repeats the loss of the attempt or fragment that caused it. */
export interface AirLoss {
  /** -1: the sender's radio gave up before sending */
  frame: number;
  sender: number;
  node: number;
  t: number;
  /** a drop reason, such as `collision` */
  reason: string;
  /** it is a drop in the trace; false: only an attempt, a fragment or an ACK */
  is_final: boolean;
  /** the frame's power at the node; null: unknown */
  dbm: number | null;
  /** of a collision: the node's own frame, then the strongest; at most eight */
  rivals: AirRival[];
  /** the start and the end of the copy that a sleeping radio tried to receive */
  judged?: number[];
  /** of an IEEE 802.15.4 collision: the frame that the node last followed; -1: no listed frame */
  locked_on?: number;
}

/** What is new about a publication's frames. It precedes the state frame with their sends, unless it is deferred. The server describes the four latest publications, if they were broadcast or the radio has air time, and only up to 2,000 nodes. */
export interface AirNews {
  type: 'air';
  /** false: append the lists to the lists that were sent before */
  is_whole: boolean;
  air: Air;
}

/** The nodes that got the publication from a frame at one time. */
export interface AirReception {
  frame: number;
  t: number;
  /** the nodes for which it was the first copy */
  first: number[];
  /** the nodes that already had a copy */
  again: number[];
}

/** A frame that overlapped a lost frame. Its sender may be the receiver, which cannot listen while it sends. */
export interface AirRival {
  frame: number;
  /** its power at the receiver; null: unknown */
  dbm: number | null;
  /** the earlier frame was too weak for the carrier sense of the later sender */
  is_hidden: boolean;
}

/** A node's first call of `withhold`. The node may have sent the publication before, or may send it later. */
export interface AirSilence {
  node: number;
  t: number;
  /** the latest frame that it had received; -1: none */
  frame: number;
  /** a clause that can follow "because" */
  reason: string;
}

/** When sleeping radios wake. */
export interface AirSleep {
  interval_s: number;
  /** how long a radio listens if nobody sends */
  check_s: number;
  /** by node: its first wake-up from the publication on */
  wake_ups: number[];
  /** the nodes that were switched off when the description began */
  off: number[];
}

/** A node that had the publication found the channel busy. */
export interface AirWait {
  node: number;
  t: number;
  /** the strongest frame on the air there */
  frame: number;
}

/** A sleeping radio wakes during a transmission, and stays on to receive a copy. */
export interface AirWoken {
  node: number;
  start: number;
  end: number;
}

/** The messages that have announced a subscription. */
export interface Announcement {
  /** their name */
  message: string;
  sent: number;
  is_broadcast: boolean;
  /** the sender and the receiver of each first arrival */
  route: number[][];
}

/** Ask all watchers a question, which replaces any earlier question. */
export interface Ask {
  type: 'ask';
  question: string;
  /** what an answer is */
  about: 'link' | 'node' | 'option';
  options?: string[];
}

/** A property of the network without which the protocol promises nothing. */
export interface AssumptionCase {
  assumption: string;
  meaning: string;
  reason: string;
  /** the checker's smallest run that fails without it */
  counterexample: Demo | null;
}

/** The times at which nodes attached to brokers, in order. It is empty if no node needs a broker. */
export interface Attached {
  t: number[];
  node: number[];
  /** the index of the broker, or -1 for no broker */
  broker: number[];
}

/** A command or its undoing has changed automatic values, such as the warm-up. */
export interface AutomaticChanged {
  type: 'automatic';
  /** the values that replace those in `automatic` of `welcome` */
  values: Record<string, unknown>;
}

/** Another branch of the run, compared with the current branch. */
export interface Branch {
  id: number;
  /** empty: it has none */
  name: string;
  /** when the two branches diverge */
  leaves: number;
  /** how far it was simulated */
  t: number;
  only_there: Difference;
  only_here: Difference;
  /** the number of expected subscribers of the branch's latest finished publication */
  expected: number;
  /** how many of these subscribers received it */
  reached: number;
}

/** The `id` and `name` of the current branch, and all other branches. */
export interface Branches {
  type: 'branches';
  id: number;
  name: string;
  others: Branch[];
}

/** From now on, pause the run after each event in which a rule executes one of these lines. Breakpoints never change the digest, and end with the connection. */
export interface Breakpoints {
  type: 'breakpoints';
  /** as in `find`; without a file, there are no breakpoints */
  lines: Record<string, number[]>;
  /** as in `find` */
  node?: string | null;
  /** as in `find` */
  run?: number;
}

/** A built-in network as an explicit topology. */
export interface BuiltinNetwork {
  name: string;
  title: string;
  /** a topology of kind `explicit`, ready for a scenario document */
  topology: Record<string, unknown>;
  facts: NetworkFacts;
}

/** The server is about to close the connection. */
export interface Bye {
  type: 'bye';
  message: string;
  /** the close code that follows */
  code: number;
}

/** A built-in network. */
export interface CatalogueEntry {
  name: string;
  title: string;
  summary: string;
  nodes: number;
  /** at the default range, where links follow from one */
  links: number;
  /** connected components */
  components: number;
  source: string;
  licence: string;
  /** default range, for networks that have positions only */
  range_m: number | null;
}

/** The missed deliveries that stopped at one kind of obstacle. */
export interface CauseFigures {
  /** as in the metric `missed_by.NAME` */
  name: string;
  missed: number;
  /** the middle one in time; null if there is none */
  typical: TypicalMiss | null;
}

/** Parameters that will not do what one might expect. */
export interface Caution {
  text: string;
  /** the names of the parameters that the warning mentions, in that order */
  params: string[];
  /** the warning with its kind */
  detail: WarningDetail | null;
}

/** What the text of a cell says: a duration, or a ring position and the name of its node. */
export interface CellDetails {
  column: number;
  seconds: number | null;
  /** the entry is older than its lease */
  stale: boolean;
  position: number | null;
  owner: string;
}

/** What the student has to reach from the start of the last step on. */
export interface Challenge {
  less_is_better: boolean;
  /** the result of the lesson's own solution */
  best: Result;
  /** the scenario with the commands of that solution */
  solution: Record<string, unknown>;
  /** the solution reorders the messages of a protocol that assumes FIFO links */
  reorders: boolean;
  /** the text `after` of the last step appears only once the challenge is solved */
  hides_closing_text: boolean;
  /** the student may use the preview, because the task contains **preview** in bold */
  allows_preview: boolean;
}

/** An entry that names a new subscriber, and named the position `before` when that node subscribed. */
export interface ChangedEntry {
  node: number;
  position: number;
  before: number;
}

/** What the loaded code is checked for, as with `ringcast check`. */
export interface CheckAsked {
  /** default: the promises that the protocol makes */
  promises?: string[];
  /** parameters of the protocol that replace its defaults */
  params?: Record<string, unknown>;
  /** default: 100, or none with `exhaustive` */
  cases?: number | null;
  seed?: number;
  /** an exercise, which replaces the fields above */
  exercise?: ExerciseTask | null;
  /** whether to search all schedules and all small networks */
  exhaustive?: boolean;
  /** the largest networks of the exhaustive search */
  nodes?: number | null;
}

/** What a check does next. */
export interface CheckProgress {
  stage: 'cases' | 'search' | 'budget' | 'memory' | 'shrinking';
  /** the number of random cases, or of parts of the search, that have passed */
  done: number;
  total: number;
  /** the states that these parts of the search have visited */
  states: number;
}

/** The result of a check. */
export interface CheckReport {
  version: 1;
  ringcast: string;
  /** error: the file cannot be checked; timeout: the check did not end */
  outcome: 'passed' | 'failed' | 'over budget' | 'error' | 'timeout';
  sentence: string;
  protocol: string | null;
  title: string | null;
  /** the hash of the plug-in's text in UTF-8, with Unix line endings */
  sha256: string | null;
  exercise: string | null;
  seed: number;
  /** the number of cases that were requested */
  cases: number;
  promises: PromiseResult[];
  failure: FailingRun | null;
  messages: MessageCount | null;
  /** the number of additional short cases that passed */
  short_cases: number;
  /** whether the full search was requested instead of the short search */
  exhaustive: boolean;
  searches: SearchResult[];
  /** what the protocol assumes of the network, with the reasons */
  assumptions: Record<string, string>;
  /** all goals of an exercise; otherwise the promises that have passed or failed */
  goals: Goal[];
  /** the part of `messages.sent` that belongs to built-in layers */
  built_in_messages: number;
}

/** The progress of a check. The check has finished when it has a report. */
export interface CheckState {
  progress: CheckProgress;
  report: CheckReport | null;
  /** the smallest failing run, paused just before it goes wrong */
  open: NewSession | null;
  /** what a rule raises in that run */
  mistake: Mistake | null;
}

/** A scenario that can be run. */
export interface Checked {
  ok: true;
  nodes: number;
  links: number;
  events: number;
}

/** One value of a parameter that is chosen from a list. */
export interface Choice {
  value: string;
  title: string;
}

/** A scenario that the user is about to start. */
export interface ChoiceAsked {
  /** a scenario document; GET /api/schemas/scenario describes it */
  scenario: Record<string, unknown>;
  /** the part that the user has chosen, which a way out keeps */
  chosen?: 'network' | 'radio' | 'protocol' | 'other';
  /** adapt the transmit power to the distances in the network */
  fit_power?: boolean;
  /** propose a duration with at least this much traffic, if none is written */
  traffic_s?: number;
}

/** Take no more answers, and show them to everybody. */
export interface ClosePoll {
  type: 'close-poll';
  /** remove question and answers instead */
  forget?: boolean;
}

/** A plug-in's file. */
export interface Code {
  /** its name, such as my-psvr.py */
  file: string;
  text: string;
}

/** A line in a file of the protocol's source; the first is 1. */
export interface CodePlace {
  file: string;
  function: string;
  line: number;
}

/** A scenario event without `t`: takes effect now and is appended to the document. If a past time is shown, it first starts a new branch there. */
export interface Command {
  type: 'command';
  /** chosen by the browser, repeated in the answer */
  ref: number;
  event: Record<string, unknown>;
  /** for a command on a message in flight: its `seq` in the list, from which the server sets `nth` */
  seq?: number | null;
}

/** What an executed command has done, if it has an `outage` or has changed nothing. */
export interface CommandEffect {
  /** its index in the scenario's events; null: it was generated */
  index: number | null;
  t: number;
  /** false: it has changed nothing for the working nodes */
  has_effect: boolean;
  /** null: it has no `outage` */
  change: 'fails' | 'restores' | 'removes' | null;
  /** each a node as [id], or a direction of a link as [sender, receiver] */
  targets: string[][];
}

/** Simulate exactly these runs alongside the session's own run. A run that the server cannot simulate has no track, but stays in the scenario and counts towards the limit. */
export interface Compare {
  type: 'compare';
  /** chosen by the browser, repeated in the answer */
  ref: number;
  /** `compare` of a scenario: protocol, radio */
  runs: (Record<string, unknown>)[];
}

/** The list of compared runs has changed. */
export interface Compared {
  type: 'compared';
  runs: ComparedInfo[];
}

/** A run that is simulated alongside the session's own run. */
export interface ComparedInfo {
  /** can be used instead of a session id to address this run */
  id: string;
  /** the `protocol` or `radio` in which it differs from the main run */
  variant: Record<string, unknown>;
  /** why the run cannot continue; otherwise empty */
  problem: string;
  /** `problem` with its kind */
  stop: Stop | null;
}

/** The metrics of all tracks of a session, at one moment and over the same publications. */
export interface ComparisonFigures {
  /** by track id; a track that has stopped has an earlier `t` */
  runs: Record<string, Figures>;
}

/** All expected nodes got a publication of this node. */
export interface CompletionLine {
  t: number;
  /** index of the node it happened at, or -1 */
  node: number;
  kind: 'completion';
  publication: string;
  expected: number;
  /** from the publication to the last delivery */
  seconds: number;
  /** null: the route of a delivery is unknown */
  messages: number | null;
  duplicates: number;
  /** there will be no more messages and duplicates */
  final: boolean;
}

/** What has become of the copy `index`. */
export interface CopyEnd {
  index: number;
  t: number;
  /** `received`: it has arrived, and was not delivered */
  fate: 'received' | 'delivered' | 'duplicate' | 'lost';
  /** for a duplicate, the first copy with a `fault` on the routes of both deliveries; or -1 */
  cause: number;
}

/** A new session. The token gives control of the session. */
export interface Created {
  id: string;
  token: string;
  /** path of the WebSocket */
  ws: string;
  /** notices to show to a viewer first */
  note: string | null;
}

/** The answer to a goal, from the runs that have finished. */
export interface Decision {
  goal: SweepGoal;
  /** one sentence about all cells, without a full stop */
  headline: string;
  /** sentences about all cells, such as the radio and the faults covered */
  notes: string[];
  /** a sentence if the sweep has fewer seeds than a goal needs; it is also the first of `notes` */
  provisional: string | null;
  /** those of `notes` that say why the set-up may mislead */
  warnings: string[];
  /** all runs have finished; a cell that lacks runs is open */
  is_final: boolean;
  axes: DecisionAxis[];
  choices: DecisionChoice[];
  /** the last of `axes` changes fastest */
  cells: DecisionCell[];
}

/** An axis whose values are not choices, and so span the cells. */
export interface DecisionAxis {
  /** the first path of the axis */
  path: string;
  title: string;
  unit: string;
  /** the name of each value, without the title and the unit */
  names: string[];
}

/** How a choice stands to a bound. For a bound with `share`, the numbers are shares of the runs. */
export interface DecisionBound {
  value: number | null;
  low: number | null;
  high: number | null;
  state: 'met' | 'missed' | 'unclear';
}

/** The verdict for one combination of the values of `axes`. */
export interface DecisionCell {
  /** the index of its value on each of `axes` */
  at: number[];
  /** names these values; empty if there are no such axes */
  label: string;
  verdict: 'winner' | 'tie' | 'nobody' | 'open';
  /** indices into `choices`, one for each `name`: the winner, those that tie, or those that may still win, the best mean first; empty for nobody */
  contenders: number[];
  /** the winner's mean ÷ the runner-up's mean − 1; null: no winner, no rival, or a mean of 0 */
  margin: number | null;
  /** the winner's best rival; null: no winner, or it is alone */
  runner_up: number | null;
  /** one sentence, without a full stop */
  reason: string;
  /** sentences that qualify the verdict, apart from `edges` */
  notes: string[];
  edges: DecisionEdge[];
  /** how close the choices of a tie are, as in "within 5 %" */
  tolerance: string;
  /** the cell is open, and more seeds may decide it */
  needs_seeds: boolean;
  /** of all choices: the contenders, then the best first */
  results: DecisionResult[];
}

/** One combination of the values of the axes to choose among. */
export interface DecisionChoice {
  /** distinct among the choices */
  label: string;
  /** the protocol's title if protocols are compared, and otherwise the label */
  name: string;
  /** the protocol's name; null: it depends on the cell */
  protocol: string | null;
}

/** The best choice has the lowest or highest value of an ordered axis, so a value beyond it may be better. */
export interface DecisionEdge {
  path: string;
  end: 'lowest' | 'highest';
  note: string;
}

/** A mean or a share of the runs, with its confidence interval. Null: there are too few values. */
export interface DecisionEstimate {
  value: number | null;
  low: number | null;
  high: number | null;
}

/** The results of one choice in one cell. */
export interface DecisionResult {
  /** an index into `choices` */
  choice: number;
  point: number;
  /** a typical run to open; the runs of one cell have the same seed */
  run: number;
  /** of the metric to optimise */
  mean: DecisionEstimate;
  /** in the order of the goal's bounds */
  bounds: DecisionBound[];
  /** of all bounds together; missed also if there is an obstacle */
  state: 'met' | 'missed' | 'unclear';
  /** a sentence that says why it cannot win, apart from the bounds */
  obstacle: string | null;
  /** it cannot win, and reaches clearly less than another choice */
  is_starred: boolean;
  /** an earlier result of the cell has the same `name` */
  is_variant: boolean;
}

/** One variable of a layer's state, per node. */
export interface DeclaredField {
  name: string;
  /** further indices: slot (a neighbour), pos (an own ring position), channel, … */
  axes: string[];
  /** int, hops, position, node, flag, seconds, slot or input */
  kind: string;
  label: string;
  unit: string;
  lo: number;
  /** a number, or the name of a bound that depends on the network */
  hi: number | string;
  corruptible: boolean;
}

/** One layer of the stack. */
export interface DeclaredLayer {
  name: string;
  title: string;
  summary: string;
  fields: DeclaredField[];
}

/** One kind of message; `kind` in state frames counts through these in order. */
export interface DeclaredMessage {
  name: string;
  shape: 'publication' | 'subscription' | 'structure' | 'local';
  doc: string;
  /** the overlay a broadcast is meant for; empty: every neighbour */
  over: string;
  fields: string[];
  /** the fields with a copy's start, goal and end point on the ring; empty: it has no interval */
  interval?: string[];
  /** whether it announces that a broker has a new parent */
  migration?: boolean;
}

/** Descriptions of earlier publications are waiting. Send `more` to get the next description. */
export interface Deferred {
  type: 'deferred';
  /** how many are waiting; 0: the viewer has all of them */
  left: number;
}

/** Delete a branch permanently. */
export interface Delete {
  type: 'delete';
  branch: number;
}

/** The time and hop count of one delivery. */
export interface Delivered {
  t: number;
  /** null: the route is unknown */
  hops: number | null;
}

/** The node's application got a publication. */
export interface DeliveryLine {
  t: number;
  /** index of the node it happened at, or -1 */
  node: number;
  kind: 'delivery';
  /** id */
  publication: string;
}

/** Expected deliveries by their state. */
export interface DeliveryTally {
  expected: number;
  arrived: number;
  missed: number;
  /** on their way, or kept */
  pending: number;
}

/** A small scenario that shows one property of a protocol, with a text that says what to look for. */
export interface Demo {
  look_for: string;
  /** the virtual time at which it opens, shortly before its point */
  from_s: number;
  scenario: Record<string, unknown>;
}

/** The runs that explain a protocol. A plug-in has none. */
export interface Demos {
  show: Demo | null;
  /** a fault and its recovery, or else the first counterexample */
  break_it: Demo | null;
  promises: PromiseCase[];
  /** from a fault until the promises hold, with up to 24 nodes */
  settle_s: number;
  /** the same from a new subscription; null: `settle_s` */
  subscribe_s: number | null;
  /** the publications that are kept for a disconnected subscriber */
  stores: number;
  assumptions: AssumptionCase[];
  /** the exhaustive searches that the protocol has passed */
  searches: PassedSearch[];
}

/** The first few commands that only one of two branches has, and the number of further commands. */
export interface Difference {
  events: (Record<string, unknown>)[];
  more: number;
}

/** The links towards the device of a node list at the start, compared with the nodes that it has heard directly. */
export interface DirectLinks {
  /** the device's node */
  node: string;
  /** the nodes of the run that the device has heard directly */
  measured: number;
  /** how many of these nodes it also hears in the simulation */
  found: number;
  /** the further nodes that it hears in the simulation */
  others: number;
  /** the nodes that it hears only in the real mesh */
  missing: string[];
  /** whether so many links are missing that the run warns */
  lacks_many: boolean;
  /** the length of the longest measured link */
  longest_m: number;
  /** whether many links would be missing if the common antenna height were 1 m */
  checks_height: boolean;
  /** the counts in words */
  note: string;
}

/** The run's scenario has changed: it keeps its first `common` events, and `events` follow them. */
export interface Document {
  type: 'document';
  /** how many events stay */
  common: number;
  events: (Record<string, unknown>)[];
}

/** The command with this `ref` was applied. */
export interface Done {
  type: 'done';
  ref: number;
  /** the command's index in the scenario's events; after `fork`, `undo`, `redo` and `switch`, the first index at which the scenario has changed */
  index: number;
}

/** Where nodes and links are drawn, in the order of the topology. */
export interface Drawing {
  x: number[];
  /** the y coordinate, which increases downwards as on a screen */
  y: number[];
  /** both ends of each link in turn */
  links: number[];
  /** the metres in one unit of x and y; null: the positions are only a drawing */
  unit_m: number | null;
}

/** The lease of an entry that is not empty. The entry's age counts from `renewed_t`. */
export interface EntryLease {
  renewed_t: number;
  /** `expired`: it is stale, and the next check will replace or delete it */
  state: 'fresh' | 'stale' | 'expired';
  /** the age beyond which it is stale at this node */
  stale_s: number;
  /** the age beyond which it has expired at this node */
  expiry_s: number;
}

/** Names an entry by its node and its position. */
export interface EntryName {
  node: number;
  position: number;
}

/** Body of every error response. */
export interface ErrorBody {
  error: Problem;
  /** only for a file that cannot be read */
  preview: FilePreview | null;
}

/** A request was refused. */
export interface ErrorMessage {
  type: 'error';
  /** null if the message had no `ref`, or if the run has paused because a command in its scenario cannot be applied */
  ref: number | null;
  path: string;
  value: string;
  allowed: string;
  message: string;
  /** only for errors on which clients act */
  kind?: 'plug-in' | 'no-such-publication' | null;
  /** only if `find` has found nothing */
  searched?: Searched | null;
}

/** A command took effect: an event of the document, or a command generated by the workload or by an event. */
export interface EventMessage {
  type: 'event';
  /** the command's index in the scenario's events, or null for a command of the workload */
  index: number | null;
  /** the command, including `t` */
  event: Record<string, unknown>;
  /** where the command came from: `owner` (given in this session), `scenario` (listed in the scenario), `event` (generated by the fault storm or loss burst at `index`) or `workload` (generated by the workload, or by the trace of the network). Generated commands are not stored in the scenario */
  by: 'owner' | 'scenario' | 'event' | 'workload';
  /** the command with the ids of its nodes, if it has chosen up to eight nodes; or the note that replaces it, if the radio leaves out its link */
  named: Record<string, unknown> | null;
  /** missing if the command has an effect, but no `outage` */
  effect?: CommandEffect | null;
}

/** A scenario to start from, or a sweep. */
export interface Example {
  name: string;
  title: string;
  summary: string;
  is_sweep: boolean;
}

/** An exercise without its solution. */
export interface Exercise {
  name: string;
  title: string;
  summary: string;
  /** changes with the task, so that results under other rules do not count */
  rules: string;
  /** paragraphs; **bold** and `code` as in Markdown */
  text: string[];
  /** the paragraphs of each hint */
  hints: string[][];
  /** the code that the student begins with */
  start: string;
  /** shortly before the scenario's first publication */
  from_s: number;
  task: ExerciseTask;
}

/** What the checker asks of a student's protocol. The student's file can change none of it. */
export interface ExerciseTask {
  name: string;
  promises: Promise[];
  settle_s: number;
  deliver_s: number;
  cases: number;
  /** whether the networks of the cases have no cycle */
  trees: boolean;
  params: Record<string, unknown>;
  /** the most messages that the scenario may take */
  budget: number;
  /** whether routes must end when they are not renewed */
  leases: boolean;
  /** the nodes of the longest line and the largest star */
  line: number | null;
  /** the delay of the slowest links */
  hop_s: number | null;
  /** the most entries of a node's tables */
  memory: number | null;
  /** whether the cases include networks of 17 nodes */
  long_routes: boolean;
  /** it shows the problem; its protocol is one to compare with */
  scenario: Record<string, unknown>;
}

/** An exercise to choose. */
export interface ExerciseTitle {
  name: string;
  title: string;
  summary: string;
  /** changes with the task, so that results under other rules do not count */
  rules: string;
}

/** One value of a layer, as text. */
export interface Fact {
  label: string;
  value: string;
  wrong: boolean;
  help: string;
  /** those that `value` begins by listing */
  neighbours: NamedNeighbour[];
  /** the rest of `value` after `neighbours` */
  more: string;
  /** if `value` counts the neighbours in use: how many a node may use */
  neighbour_limit: number | null;
  /** as in `3 routing entries` */
  precedes_label: boolean;
}

/** The role that a failed link or node had in the protocol's tree, as the nodes saw it just before the fault. */
export interface FailedPart {
  /** what has failed or was removed */
  what: 'link' | 'node';
  /** whether the link joined a node to its parent, or the node had a child */
  in_tree: boolean;
}

/** The smallest run that was found to fail. */
export interface FailingRun {
  kind: string;
  scenario: Record<string, unknown>;
  /** shortly before it goes wrong */
  from_s: number;
  /** it has gone wrong by then, or cannot be simulated further */
  until_s: number;
  /** the fragment of a share link */
  link: string;
  /** the family of the search that found it; null: a random case */
  search: string | null;
  /** what to change, or what to declare if the run is outside the protocol's assumptions */
  advice: string;
}

/** The deliveries that the latest fault or repair has cost so far, or else the start-up. */
export interface FaultMisses {
  /** in flight at the command, or published from then until all layers recovered */
  total: DeliveryTally;
  /** the part of `total` that was in flight at the command */
  earlier: DeliveryTally;
  /** the latest miss in `earlier` */
  last_earlier: MissedPublication | null;
  /** the misses of later publications, which are not in `total` */
  later: number;
  /** the latest miss in `total` or `later` */
  last: MissedPublication | null;
  /** the command has ended a fault; all steps of a fault storm count as faults */
  is_repair?: boolean;
}

/** A field of a message. */
export interface FieldValue {
  name: string;
  /** the value as the code sees it, followed by its meaning, such as `2 (c)` */
  value: string;
}

/** The metrics by which a run is compared with others. Messages are counted at every hop. */
export interface Figures {
  /** the virtual time up to which the metrics are counted */
  t: number;
  /** the virtual time from which all metrics except `healings` are counted; only with a warm-up */
  warmup_s?: number | null;
  /** when the traffic starts; only if that differs between the runs, and so their publications */
  own_start_s?: number | null;
  /** the protocol of the run, as in its document */
  protocol: Record<string, unknown>;
  /** the radio of the run, as in its document */
  radio: Record<string, unknown>;
  publications: number;
  /** publications that are still in flight or stored in some run; `transmissions_per_publication`, the delays and `duplicates` leave them out */
  pending: number;
  /** pending publications that this run stores for a subscriber that was reachable */
  kept: number;
  /** expected receivers of all publications */
  expected: number;
  /** how many of these receivers got their publication */
  delivered: number;
  /** for how many of these receivers a copy is on its way or kept */
  awaited: number;
  /** whether the run may win against the runs at the same simulated time */
  standing: Standing;
  /** the standing for each metric for which it differs from `standing`, if there are any */
  metric_standings?: Record<string, Standing> | null;
  /** leaves out the latest publications while a subscriber in some run waits for them */
  settled: SettledDeliveries;
  /** the rows of the comparison's table, by the names that the metrics have in a sweep */
  metrics: Record<string, number | null>;
  /** the metrics that must not rank the runs at the same simulated time, if there are any */
  incomparable?: Record<string, Incomparable> | null;
  /** the cost, delays and duplicates of the publications that are final in this run; only while none of them is final in all compared runs */
  preliminary?: Record<string, number | null> | null;
  /** messages per subscription and minute: an equal share of all subscription messages */
  messages_per_subscription: number | null;
  /** from publishing to the last subscriber, on average over all publications that reached one */
  last_delivery_s: number | null;
  /** the 95th percentile of the time until delivery, over the final publications */
  delay_p95_s: number | null;
  /** deliveries beyond the first of a node */
  duplicates: number;
  /** the part of `upkeep_per_s` about subscriptions */
  subscription_upkeep_per_s: number | null;
  /** control overhead: messages per second of all nodes, except publications */
  upkeep_per_s: number | null;
  /** sent by all nodes, pending publications included */
  bytes: number;
  /** the most bytes that one node has sent */
  most_bytes: number;
  /** the total transmission time of all nodes */
  air_time_s: number;
  /** the energy that all nodes have used to send and receive */
  energy_j: number;
  /** only if sleeping radios are overloaded, so that their times are not validated */
  is_overloaded?: boolean | null;
  /** only if time without traffic distorts a battery life or a duty cycle */
  traffic_gap?: TrafficGap | null;
  /** the name of the node that decides the life of sleeping radios, only if it is off */
  off_node?: string | null;
  /** the protocol's own metrics, if it has any, by column name, such as count.retries */
  own_metrics?: Record<string, OwnMetricFigure> | null;
  /** only on request; a testbed has none */
  accounts?: Accounts | null;
  /** after power-on and each of the latest faults, in order */
  healings: HealingFigures[];
}

/** One way to read an ambiguous file. The first four fields are the options that select it. */
export interface FileCandidate {
  format: string;
  columns: string[];
  sheet: string;
  header: number | null;
  /** the size of the resulting network, such as `4 nodes and 3 links` */
  size: string;
  /** for a table, which sheet, header and columns are read */
  read_as: string;
  /** the first links, or the first nodes */
  sample: string;
}

/** The lines of a file that ran. A statement counts with all its lines. */
export interface FileLines {
  file: string;
  /** ascending */
  lines: number[];
}

/** A note on how a file was read. */
export interface FileNote {
  /** it names the choices of a form instead of command-line options */
  text: string;
  /** a `remark` advises no setting; later versions may add kinds */
  kind: 'remark' | 'other-reading' | 'other-channel' | 'inactive-nodes' | 'offered-range';
  /** the form with the setting that it advises; `file` has the choices of how to read the file */
  form: 'file' | 'network' | null;
}

/** The beginning of a file, and the formats that fit it. */
export interface FilePreview {
  /** the first lines of the file, shortened; empty if the file is not text */
  first_lines: string[];
  /** the same lines as the cells of a table; empty if the file is not a table */
  first_rows: string[][];
  /** the meaning of each column according to the parameter `columns` and the header, or `-` */
  columns: string[];
  /** format names from GET /api/formats; for a file that was read, its format */
  candidates: string[];
  /** the radio channels of a K7 trace, in ascending order */
  channels: number[];
  /** the ways to read an ambiguous file; otherwise empty */
  readings: FileCandidate[];
  /** the titles of a workbook's visible sheets that have content */
  sheets: string[];
  /** beside an error: its `allowed`, with the choices of a form instead of command-line options */
  allowed: string;
}

/** Pause, and go to the next or previous event in which a rule executes one of these lines or sends this message. The search covers at most 300 s ahead and 3 s of CPU time, and also stops at a rule that raises an error. The reply is `done`, or an `error` if nothing matches or a later `find` replaces it. */
export interface Find {
  type: 'find';
  /** chosen by the browser, repeated in the answer */
  ref: number;
  /** line numbers by file; an empty list means any line */
  lines?: Record<string, number[]>;
  /** the name of a message, or several names */
  sends?: string | string[] | null;
  /** the id of the node that runs the rule; null: any node */
  node?: string | null;
  /** towards the past */
  back?: boolean;
  /** the virtual time at which the search begins; null: the moment shown */
  from_s?: number | null;
  /** with `from_s`: the number of events up to the end of the step at which it begins */
  from_events?: number | null;
  /** 0: the session's run; 1 and up: a compared run */
  run?: number;
}

/** The protocol has fallen back on flooding for the latest publication. */
export interface Flooded {
  /** its number */
  publication: number;
  /** when the protocol does that */
  reason: string;
}

/** Whether a watcher's map follows the owner's map. It follows until the watcher moves it. */
export interface Follow {
  type: 'follow';
  value: boolean;
}

/** Continue from the moment shown, without the commands given after it. The run so far is kept as a branch. */
export interface Fork {
  type: 'fork';
  /** chosen by the browser, repeated in the answer */
  ref: number;
}

/** A share link's fragment. */
export interface FragmentBody {
  /** a share link's part after `#`, with or without the `#` */
  fragment: string;
}

/** The cards of Learn, in order. Only the built-in protocols have prepared runs, so plug-ins have no card. */
export interface Gallery {
  lessons: GalleryCard[];
  exercises: GalleryCard[];
  protocols: GalleryCard[];
  examples: GalleryCard[];
}

/** Something to open from Learn. */
export interface GalleryCard {
  name: string;
  title: string;
  summary: string;
  picture: Thumbnail | null;
  /** what happens in the run of an example or a protocol */
  description: string;
  /** as in the lists of lessons and exercises */
  rules: string;
  /** a line of an exercise's starting code */
  code: string;
  /** the heading under which a lesson appears */
  subject: string;
}

/** An interval that `node` had to serve, and into which it has sent no copy, or which it floods after a loss. */
export interface Gap {
  t: number;
  node: number;
  /** the copy that the node had received; -1: it is the publisher */
  parent: number;
  start: number;
  end: number;
  /** the lost copy whose interval the node floods instead, or -1 */
  replaces: number;
  /** the positions in it of the subscribers that did not have the publication */
  missed: number[];
  /** the node has broadcast the publication instead */
  is_flooded: boolean;
}

/** The point on the Earth at x = 0, y = 0. From there x increases to the east, and y to the south. */
export interface GeoOrigin {
  /** positive in the north */
  latitude: number;
  /** positive in the east */
  longitude: number;
  /** the nodes lie on a globe instead of a flat map, and z is measured from the centre of the Earth */
  globe: boolean;
}

/** One thing that the code must achieve. It has passed only if all its tests were made. */
export interface Goal {
  /** in an exercise: delivery, budget, memory or leases; otherwise a promise */
  name: string;
  title: string;
  state: 'passed' | 'failed' | 'not checked';
  /** what went wrong, or what was measured */
  sentence: string;
  /** a run that shows the failure */
  failure: FailingRun | null;
}

/** A limit on a metric. It applies to the mean, or with `share` to that share of the runs. */
export interface GoalBound {
  metric: string;
  /** the highest value that is acceptable */
  at_most?: number | null;
  /** the lowest value that is acceptable */
  at_least?: number | null;
  /** the share of the runs that must keep the limit; 0.9 needs 25 seeds */
  share?: number | null;
}

/** What followed power-on, or a fault. */
export interface HealingFigures {
  t: number;
  /** the command, as in a scenario document; null: power-on */
  cause: Record<string, unknown> | null;
  /** `cause` with the ids of the nodes that it has chosen */
  named: Record<string, unknown> | null;
  /** other faults of the same moment */
  more: number;
  /** whether all layers were correct then; null: no judge can tell */
  healed: boolean | null;
  /** whether the protocol promises to heal this; null: it has healed */
  promised: boolean | null;
  /** seconds until all layers were correct, until the next fault, or until now */
  seconds: number;
  /** the time to heal is final, or the next fault has ended the recovery */
  final: boolean;
  /** the next fault came before the time to heal was final */
  interrupted: boolean;
  /** publications in this period that are still in flight or stored */
  pending: number;
  /** expected receivers of the publications in this period, in the outage that it ends, and in flight */
  expected: number;
  /** how many of these receivers got the publication, also later */
  delivered: number;
  /** how many of these receivers no copy can reach any more */
  missed: number;
}

/** The server is up. */
export interface Health {
  ok: true;
  /** the version of the engine */
  version: string;
  /** the number of sessions in memory */
  sessions: number;
  viewers: number;
  uptime_s: number;
  /** the URL at which other machines on the network can open the web UI; null: they cannot */
  lan_url: string | null;
  /** whether the standalone HTML file is available at /ringcast.html */
  page_file: boolean;
  /** whether the documentation is available at /docs/ */
  docs: boolean;
}

/** The first message of a connection. With the owner's token the viewer is an owner, and without it a watcher. */
export interface Hello {
  type: 'hello';
  /** the version of this protocol, 1 */
  v: number;
  token?: string | null;
  /** send messages and frames of more than about 16 kB as `pieces` */
  pieces?: boolean;
  /** describe the latest publications in `air` and `intervals` */
  air?: boolean;
  /** a random secret that stays the same when the client reconnects; the server then closes the client's earlier connection */
  client?: string | null;
}

/** The run's history. Its curves have at most 2,000 samples, and merged samples keep the largest counts. */
export interface History {
  type: 'history';
  t: number[];
  /** for each layer, the number of wrong variables at each sample time */
  wrong: number[][];
  /** for each layer, the time since which it has been legitimate, or null */
  since: (number | null)[];
  publications: Reached;
  attached: Attached;
  /** the latest 400 lines of the event log */
  log: (SendLine | ReceiveLine | LossLine | DeliveryLine | LayerLine | PublicationLine | CompletionLine)[];
  /** by index: the scenario's events that have chosen nodes or become notes, as in `event` */
  named: Record<string, Record<string, unknown>>;
  /** of the latest commands, as in `event` */
  effects: CommandEffect[];
}

/** The hunt for the latest hidden fault. While it is open, frames show neither the fault nor which nodes are wrong. */
export interface Hunt {
  /** when it was hidden */
  t: number;
  state: 'open' | 'found' | 'given up';
  guesses: number;
  /** the latest guess: a node id, or the ends of a link */
  latest: string[];
  /** that guess has a node in common with the fault */
  close: boolean;
}

/** A page of the messages in flight. The list is empty while the simulation is running. */
export interface InFlight {
  t: number;
  /** the radio decides when frames arrive, so none are listed */
  shared_medium: boolean;
  /** copies by message name, whatever `message` and `held` select */
  counts: Record<string, number>;
  /** how many of these a command has delayed */
  held: number;
  /** how many copies match the whole query */
  matching: number;
  /** how many of these come before this page */
  offset: number;
  /** in order of arrival */
  messages: MessageInFlight[];
}

/** Why rivals are not ranked by a metric. */
export interface Incomparable {
  /** a clause that follows "because" */
  reason: string;
  /** a related metric that can compare these rivals; null: there is none */
  instead: string | null;
}

/** The internal state of the selected node. */
export interface Inspect {
  type: 'inspect';
  /** id */
  node: string;
  t: number;
  name: string;
  layers: LayerFacts[];
  /** the node's subscriptions: channel names, or content filters in words */
  subscriptions: string[];
  table: Table | null;
  /** the node's latest log lines, newest last */
  messages: (SendLine | ReceiveLine | LossLine | DeliveryLine | LayerLine | PublicationLine | CompletionLine)[];
  radio_use: Usage;
  /** null if the node has never been switched on */
  budget: NodeBudget | null;
  /** only if the radios sleep */
  sleep?: SleepingRadios | null;
}

/** What is new about a publication's copies on the ring. It is sent like `air`. */
export interface IntervalNews {
  type: 'intervals';
  /** false: append the lists to the lists that were sent before; `owners` is then empty */
  is_whole: boolean;
  intervals: Intervals;
}

/** The copies of a publication on the ring. The description fits only a picture of the ring `owners`. */
export interface Intervals {
  number: number;
  t: number;
  node: number;
  /** by position of the publisher's ring at time `t`: its node; -1: none, or several nodes */
  owners: number[];
  copies: RingCopy[];
  ends: CopyEnd[];
  gaps: Gap[];
  /** the further copies: beyond 1,000, outside the ring, or caused by a forged copy */
  left_out: number;
}

/** A sweep on this server and its progress. */
export interface Job {
  /** a hash of the document, followed by the engine version if another version has also run it */
  id: string;
  name: string;
  state: 'queued' | 'running' | 'done' | 'failed' | 'cancelled';
  /** when it was first asked for: ISO 8601, UTC */
  made: string;
  /** number of runs */
  runs: number;
  /** combinations of the axes' values; each is run with every seed */
  points: number;
  /** finished runs, including failed ones */
  done: number;
  /** runs that ended with an error */
  failed: number;
  /** runs per second, recently */
  per_s: number | null;
  /** estimated seconds until the end */
  left_s: number | null;
  /** while running: the current step, if it is not simulating runs */
  doing: string | null;
  /** while queued: 1 is next */
  queue_place: number | null;
  /** why it failed or was cancelled; while queued, what it waits for */
  reason: string | null;
  /** runs copied from a smaller sweep, which `done` includes */
  kept_runs: number;
  /** increases whenever GET …/summary has changed */
  summary_version: number;
  /** whether this browser owns it, and may cancel, resume and delete it */
  yours: boolean;
  /** whether it is a temporary copy of a user's folder, to which no runs should be added */
  is_snapshot: boolean;
  /** whether this browser's goal differs from the goal that readers of the address get */
  has_own_goal: boolean;
  /** the engine version of its results */
  engine: string;
  /** the server has another engine: start the sweep again to get its results */
  outdated: boolean;
  /** why its results cannot be compared with new results; null: no definition has changed */
  format_warning: string | null;
}

/** A position of a neighbour, as the sender of a copy knew it, to which the sender did not send that copy. */
export interface Jump {
  node: number;
  position: number;
  /** `shorter`: the goal is farther; `beyond`: it would pass the sender's next subscriber; `barred`: it uses a tree link, which `shortcuts = non-tree` forbids; `off-path`: it leaves the tree's path to the next subscriber, which `shortcuts = on-path` forbids; `failed`: an earlier attempt to that node has failed; `farther`: it was allowed, and is farther than the goal */
  why: 'shorter' | 'beyond' | 'barred' | 'off-path' | 'failed' | 'farther';
}

/** The values of one layer of a node. */
export interface LayerFacts {
  name: string;
  title: string;
  /** wrong variables of this node's layer */
  wrong: number;
  facts: Fact[];
}

/** The bytes of one layer's messages. */
export interface LayerFigures {
  /** as in the metric `bytes_for.NAME` */
  name: string;
  /** with the message types of all compared runs */
  title: string;
  bytes: number;
}

/** A layer became legitimate, or stopped being so. */
export interface LayerLine {
  t: number;
  /** index of the node it happened at, or -1 */
  node: number;
  kind: 'layer';
  /** name */
  layer: string;
  /** wrong variables */
  wrong: number;
  /** how long it had been wrong; null: since before this session */
  seconds: number | null;
}

/** The messages that nodes sent in one layer during a period. */
export interface LayerMessages {
  t: number;
  /** all messages that arrived or were lost before this time are listed */
  until: number;
  /** in the order in which they ended */
  hops: MessageHop[];
}

/** How a judged layer appears in the chart of a repair. */
export interface LayerStep {
  /** the layer's name */
  layer: string;
  /** such as "Renumber the ring", or else the layer's title */
  phrase: string;
  timers: LayerTimer[];
}

/** A parameter that sets a timer of a layer. */
export interface LayerTimer {
  /** the parameter's name in `protocol.params` of a scenario */
  name: string;
  /** the words before the value, such as "leases every", or else the title */
  phrase: string;
  /** in this run, also if link selection or the radio has set it */
  value: number;
  unit: string;
  help: string;
}

/** The owner goes on in another session, and watchers should come along. */
export interface Lead {
  type: 'lead';
  session: string;
  /** if it is given, the server replies with `done`, and leads nobody on if the owner has since connected again */
  ref?: number | null;
}

/** What a protocol declares about its leases. The texts are complete sentences. */
export interface LeaseRules {
  /** the name of the message that renews an entry */
  message: string;
  /** an older entry is stale */
  lease: LeaseTimer;
  /** an older entry has expired */
  expiry: LeaseTimer;
  /** the period of the search for expired entries */
  check: LeaseTimer;
  on_expiry: 'replace' | 'delete';
  /** what nodes do with a stale entry */
  stale_text: string;
  /** what a check does with an expired entry */
  expiry_text: string;
  /** what a candidate is; empty: there are no candidates */
  candidate_text: string;
  /** when an entry gets a candidate, or empty */
  no_candidate_text: string;
}

/** A time that governs leases, and the parameter that sets it. */
export interface LeaseTimer {
  param: string;
  /** the effective value, which may exceed the parameter's */
  seconds: number;
  /** the words before the value, such as `expiry at` */
  phrase: string;
}

/** For watchers: the owner has gone on in another session. */
export interface Led {
  type: 'led';
  session: string;
}

/** A lesson, with the results of simulating it once. */
export interface Lesson {
  name: string;
  title: string;
  summary: string;
  /** changes with the rules of its challenge, so that results under other rules do not count */
  rules: string;
  /** documents with every command of the steps */
  scenarios: (Record<string, unknown>)[];
  steps: LessonStep[];
  /** the last step, if it is one */
  challenge: Challenge | null;
}

/** The function that a step shows, in a file of GET /api/protocols/{name}/source. */
export interface LessonCode {
  file: string;
  function: string;
  /** its first line; that of the file is 1 */
  first: number;
  last: number;
  /** its lines that ran in this step, at any node */
  ran: number[];
}

/** A few words beside a node or a link of the map. */
export interface LessonLabel {
  /** the id of a node, or the ids of both ends of a link */
  at: string[];
  text: string;
}

/** A part of a run, and what to say about it. */
export interface LessonStep {
  title: string;
  /** index in the lesson's scenarios */
  run: number;
  start: number;
  /** the same as `start`: nothing runs in this step */
  end: number;
  /** ids of the nodes that it is about */
  point: string[];
  /** paragraphs; **bold** and `code` as in Markdown */
  before: string[];
  /** paragraphs to show once it has run */
  after: string[];
  prediction: Prediction | null;
  code: SourceLine[];
  /** the location of `code`; null: the step shows no code */
  source: LessonCode | null;
  /** the parts of the screen that it needs */
  show: ('map' | 'ring' | 'unfolding' | 'tree' | 'positions' | 'control' | 'count' | 'story' | 'legend' | 'switch' | 'time' | 'layers' | 'messages' | 'battery')[];
  labels: LessonLabel[];
}

/** An entry in the list of lessons. */
export interface LessonTitle {
  name: string;
  title: string;
  summary: string;
  /** changes with the rules of its challenge, so that results under other rules do not count */
  rules: string;
}

/** The values that one line has given to one name, each as it was directly after the line. */
export interface LineValue {
  file: string;
  /** the first line of the statement; for an argument, the line of `def` */
  line: number;
  /** a variable or an entry as in the code, `returned`, `raised` or `not delivered`; empty: a condition */
  name: string;
  /** in order of time */
  values: RepeatedValue[];
  /** how many values are left out before the last value */
  omitted: number;
}

/** Ask for a share link to the moment shown. Answered by `linked`. */
export interface Link {
  type: 'link';
}

/** The current losses, except for those of measured links and signals, which are in `world.quality`. */
export interface LinkLosses {
  /** the loss of all links that are not listed */
  everywhere: number;
  /** when the burst ends that sets `everywhere`; null: no burst does */
  until_s: number | null;
  /** the links that differ from `everywhere` */
  links: LossyLink[];
  /** how many more such links there are */
  left_out: number;
}

/** The answer to `link`, with the share link. */
export interface Linked {
  type: 'linked';
  /** a share link's part after `#`; it has no digest at 0 s, or directly after a step or command */
  fragment: string;
}

/** The protocol of a file, or its error. After an error the previous code stays loaded. */
export interface Loaded {
  /** the latest */
  mistake: Mistake | null;
  /** the latest, the oldest first */
  printed: Printed[];
  protocol: Protocol | null;
}

/** Lines of the event log, the most informative ones where there are too many. Commands come as `event` messages. */
export interface Log {
  type: 'log';
  lines: (SendLine | ReceiveLine | LossLine | DeliveryLine | LayerLine | PublicationLine | CompletionLine)[];
}

/** What the owner sees. `box` is the part of the network on the map, in its coordinates; null: all of it. */
export interface Look {
  type: 'look';
  box: number[] | null;
  /** whether the owner sees the map, the protocol's structure or both; null: the default */
  pane?: 'network' | 'both' | 'overlay' | null;
  /** the id of the selected node, or the ends of the link */
  selected?: string[];
  lesson?: ShownStep | null;
}

/** What the owner sees, for watchers: see `Look`. */
export interface Looked {
  type: 'looked';
  box: number[] | null;
  /** whether the owner sees the map, the protocol's structure or both; null: the default */
  pane: 'network' | 'both' | 'overlay' | null;
  /** the id of the selected node, or the ends of the link */
  selected: string[];
  lesson: ShownStep | null;
}

/** A message did not reach the node. */
export interface LossLine {
  t: number;
  /** index of the node it happened at, or -1 */
  node: number;
  kind: 'loss';
  message: string;
  sender: number;
  /** the number of the drop reason, as in state frames */
  reason: number;
}

/** A link to which a command has given a loss of its own. */
export interface LossyLink {
  /** the index of a node */
  a: number;
  /** the index of the other node, which is greater */
  b: number;
  /** the share of the frames from a to b that are lost */
  loss: number;
  /** the same from b to a */
  back: number;
  /** when the burst ends that sets the higher loss; null: no burst does */
  until_s: number | null;
}

/** How to simulate the mesh in a file. */
export interface MeshProposal {
  /** the automatic radio, which a scenario need not name */
  radio: Record<string, unknown>;
  /** the name of a protocol that does not overload this radio */
  protocol: string;
}

/** The messages of an exercise's scenario. */
export interface MessageCount {
  sent: number;
  budget: number;
}

/** A message to one receiver. Times are seconds after the answer's `t`. */
export interface MessageHop {
  /** its name */
  message: string;
  sender: string;
  /** null: a broadcast that is still in flight */
  receiver: string | null;
  start: number;
  end: number | null;
  /** `delivered`, `duplicate`, `passed-on`, `ignored`, `on-its-way`, or the drop reason */
  outcome: string;
  /** the hop that caused it; null: none of those listed */
  parent: number | null;
}

/** One receiver's copy of a message on one hop. */
export interface MessageInFlight {
  /** the message's sequence number, which the copies of a broadcast share */
  seq: number;
  sender: string;
  receiver: string;
  message: MessageValue;
  /** the virtual time at which it arrives */
  due: number;
  /** a command has delayed it */
  held: boolean;
  /** selects it in a command; null: it arrives in this instant, or one of its nodes was removed */
  nth: number | null;
}

/** A message with its fields. */
export interface MessageValue {
  name: string;
  fields: FieldValue[];
}

/** The moment of a finished run that a metric is about. */
export interface MetricMoment {
  /** the virtual time to show */
  t: number;
  /** if `t` is that of a publication: a time at which its route is complete */
  over_s: number | null;
  /** the beginning of the measured interval, such as a recovery */
  from_s: number | null;
  /** its end, which may follow the end of the run */
  to_s: number | null;
  /** whether the recovery had ended; null: the metric measures no recovery */
  healed: boolean | null;
  /** the command that began the recovery, with the nodes that it chose */
  fault: Record<string, unknown> | null;
  /** other faults of the same moment */
  more: number;
  /** a sentence about the moment; empty if there is a `fault` */
  cause: string;
  /** a further sentence, or empty */
  detail: string;
  /** the number of the publication to explain */
  publication: number | null;
  /** the id of its subscriber, or without a publication of the busiest node */
  node: string | null;
}

/** What a broker's change of parent has done to the routes towards one subscriber. */
export interface Migration {
  t: number;
  node: number;
  /** its new parent */
  parent: number;
  /** the name of the message that announces the migration */
  message: string;
  /** how often that message was sent */
  sent: number;
  /** the sender and the receiver of each arrived message */
  route: number[][];
  /** in the order of time */
  turned: TurnedHop[];
  stored: StoredSent[];
  /** how many of these publications the subscriber has */
  arrived: number;
}

/** A publication that a subscriber has missed. A miss is dated by the time of its publication. */
export interface MissedPublication {
  number: number;
  t: number;
}

/** What is wrong at a line of the edited file, and what to do. */
export interface Mistake {
  line: number;
  message: string;
  remedy: string;
  /** Python's own error message, if it differs from the message */
  detail: string;
  /** whether the message begins with a name from the code, whose case must stay */
  begins_with_name: boolean;
}

/** A link to a run, whose end is to be shared as a moment. */
export interface MomentAsked {
  /** a share link's part after `#`, with or without the `#` */
  fragment: string;
  /** one line about the moment, shown to people who open the link */
  question: string;
}

/** Ask for the next description that `deferred` has announced. */
export interface More {
  type: 'more';
}

/** A movement file: exactly one of `base64` and `text`. */
export interface MovementFile {
  /** the bytes of the file, in any encoding, also gzip */
  base64?: string | null;
  /** the content of the file as text */
  text?: string | null;
  /** the file name, used in messages; its extension helps to detect the format */
  filename?: string;
  /** a name from GET /api/formats; default: detected from the content */
  format?: string;
  /** the meaning of each column of a table, in order */
  columns?: string[];
  /** the sheet of a workbook to read */
  sheet?: string;
  /** the line of a table's header; 0 if it has no header */
  header?: number | null;
  /** the node ids of the network; node k of the file is the k-th id; without ids the file defines its own network */
  nodes?: string[] | null;
  /** the `origin` of the network's topology, from which positions are counted */
  origin?: GeoOrigin | ProjectedOrigin | null;
}

/** A neighbour that a fact names. */
export interface NamedNeighbour {
  /** its index */
  node: number;
  name: string;
}

/** A network's size and shape. */
export interface NetworkFacts {
  nodes: number;
  links: number;
  /** sizes of the connected components, largest first */
  components: number[];
  /** mean number of neighbours */
  degree: number;
  max_degree: number;
  /** diameter of the largest component in hops */
  diameter: number;
  /** false: the network is so large that `diameter` is a lower bound */
  is_diameter_exact: boolean;
}

/** A format of network files or of movement files. */
export interface NetworkFormat {
  /** the value of the parameter `format` */
  name: string;
  title: string;
  /** `ringcast topology --to` can write it */
  writable: boolean;
  /** the usual file extensions, such as `.csv` */
  extensions: string[];
  /** whether this is a table format; the parameter `columns` then names the columns */
  has_columns: boolean;
  /** whether this is a format for node movements */
  moves: boolean;
}

/** Where a new session starts from: exactly one of `scenario`, `link`, `example`. */
export interface NewSession {
  scenario?: Record<string, unknown> | null;
  link?: string | null;
  example?: string | null;
  /** start the run when the first viewer connects; default: true, but false for a link */
  play?: boolean | null;
  /** simulate the start-up at a higher speed, and return to the usual speed shortly before the first publication or command */
  hurry?: boolean;
  /** first simulate a scenario or an example up to this virtual time at full speed; default: 0, or for an example shortly before its main event */
  from_s?: number | null;
  /** the expected digest of a scenario or an example at its duration_s; `run.verified` reports whether it matched */
  digest?: string | null;
}

/** What the nodes that have subscribed together have changed. */
export interface NewSubscription {
  /** when the last of them subscribed */
  t: number;
  nodes: number[];
  changed: ChangedEntry[];
  /** how many further entries have changed meanwhile */
  other_changes: number;
  /** null: other messages or timers have changed entries too */
  announcement: Announcement | null;
}

/** The brokers' next hops towards one subscriber. */
export interface NextHops {
  subscriber: number;
  /** the working brokers */
  brokers: number[];
  /** the next hop of each of these brokers */
  hops: number[];
  /** the latest that turned a hop, until the next publication */
  migration: Migration | null;
}

/** Why there is no preview. */
export interface NoPreview {
  /** `too-large`: too many nodes or events; `playing`: a network of this size must be paused; `question`: a poll or prediction is open; `unsaved`: the nodes' state cannot be copied; `error`: a rule raises; `refused`: the command is impossible; `busy`: the watchers have used up their CPU time for now */
  reason: 'too-large' | 'playing' | 'testbed' | 'hidden-fault' | 'question' | 'unsaved' | 'error' | 'refused' | 'busy';
  /** a complete sentence; for `refused`, with the request's field, its value and what is allowed */
  message: string;
  /** the sentence without the field, for a user who has only pointed */
  brief: string;
}

/** A node's share of time spent sending, and its projected battery life, as in the run report. */
export interface NodeBudget {
  /** id */
  node: string;
  /** from 0 to 1, of the time in which the node was switched on */
  air_time_share: number;
  /** null without the radio's `battery_mah` */
  battery_days: number | null;
  /** the share in which the node or a neighbour sent; only if `world` has `own` */
  channel_utilisation?: number | null;
  /** from 0 to 1; only if the radios sleep */
  radio_on_share?: number | null;
}

/** Why a choice is unavailable. */
export interface Obstacle {
  reason: string;
  /** the label of the way out that a proposal for this choice has */
  way_out: string;
}

/** The entries that point at a position of the only node that has left. */
export interface OldEntries {
  /** the positions of the old entries, in ascending order */
  positions: number[];
  /** null: entries have no age */
  fresh: number | null;
  /** including the expired entries; null: entries have no age */
  stale: number | null;
  /** null: the protocol has no candidates */
  with_candidate: number | null;
  /** the wrong entries that are not old */
  other_wrong: number;
  /** null: not observed from the beginning */
  replaced: ReplacedEntries | null;
  /** the first and the latest since the node left, in order */
  publications: Waste[];
  /** the wasted messages of all publications since then; null: not known */
  wasted: number | null;
}

/** The fewest links that joined a publisher and its reachable subscribers when it published. */
export interface OptimalRoute {
  /** the ids of their ends; null: the optimum is unknown */
  links: string[][] | null;
  /** false: an approximation, so fewer links may suffice */
  is_exact: boolean;
}

/** Which node or command set a value that a node shows, and what caused that. */
export interface Origin {
  /** since when the node shows it */
  t: number;
  /** the answer in words; goes on from "At 58.2 s" unless t is 0 */
  text: string;
  /** the messages that led to the value, the latest first */
  messages: OriginMessage[];
}

/** A message that led to a value that a node shows. A multi-hop message has one entry per hop. */
export interface OriginMessage {
  name: string;
  sender: string;
  receiver: string;
  sent: number;
  received: number;
}

/** Whether the protocol promises to recover from all that has happened since it was last correct. */
export interface Outlook {
  /** lossy: only on a radio that loses nothing; overdue: it does, but its time to settle is over */
  state: 'promised' | 'unpromised' | 'lossy' | 'overdue';
  /** why it may not heal; empty: it will, or the fault is hidden */
  reason: string;
  /** what was hit; empty while the fault is hidden */
  damage: ('links' | 'memory' | 'messages')[];
}

/** What the loaded code has raised and printed. */
export interface Output {
  /** the latest */
  mistake: Mistake | null;
  /** the latest, the oldest first */
  printed: Printed[];
}

/** A metric that the protocol defines. */
export interface OwnMetric {
  /** empty if the author has given none */
  title: string;
  unit: string;
}

/** The value of a metric that the protocol defines. */
export interface OwnMetricFigure {
  /** empty if the author has given none */
  title: string;
  unit: string;
  /** null for a mean without observations */
  value: number | null;
}

/** The values of single nodes by node index, and the signals of links. A list that does not apply is empty. */
export interface OwnValues {
  roles: (string | null)[];
  tx_dbm: number[];
  gain_dbi: number[];
  antenna_height_m: number[];
  uses_heights: boolean;
  /** whether the file's signals decide the links */
  has_signals: boolean;
  /** for each link, forwards and backwards */
  snr_db: (number | null)[];
  noise_dbm: number | null;
}

/** One parameter of a protocol, with everything that an input form needs. */
export interface Param {
  name: string;
  /** the layer it belongs to; empty: the protocol itself */
  layer: string;
  kind: 'int' | 'float' | 'choice' | 'node' | 'text';
  /** forms show timers first, and fold internal limits away */
  group: 'timer' | 'setting' | 'limit';
  default: unknown;
  title: string;
  help: string;
  lo: number;
  hi: number;
  unit: string;
  /** the symbol used in the paper */
  symbol: string;
  /** what the parameter means to users of the protocol; empty: nothing special */
  role: string;
  /** a parameter with a shorter time, which must pass several times meanwhile; empty: none */
  multiple_of: string;
  choices: Choice[];
  /** true if the value may be null */
  optional?: boolean | null;
  /** true if the value is a list of nodes, which may be empty, or a selection */
  is_set?: boolean | null;
  /** true if the parameter sizes a table, which by default grows with the scenario */
  is_size?: boolean | null;
  /** the values "inf" and "-inf", as far as they are allowed */
  infinities?: string[] | null;
  /** for each choice, the functions that no other choice runs, with the main function first */
  functions?: Record<string, string[]> | null;
}

/** One search of an exhaustive check that found no failure. */
export interface PassedSearch {
  family: string;
  title: string;
  /** false: the search was cut short at its limit of states */
  complete: boolean;
  bounds: string;
  cases: number;
  states: number;
}

/** Stop virtual time. */
export interface Pause {
  type: 'pause';
}

/** The next binary messages are the pieces of one long message or frame. They show that a slow link still works. */
export interface Pieces {
  type: 'pieces';
  /** the bytes of all pieces together */
  size: number;
  /** true: a message in UTF-8; false: a frame */
  is_text: boolean;
}

/** Check that the connection is alive. The server answers with `pong`. */
export interface Ping {
  type: 'ping';
  /** chosen by the browser, repeated in the answer */
  ref: number;
}

/** Let virtual time pass. */
export interface Play {
  type: 'play';
}

/** Where the owner points while presenting: in the network's coordinates; both null: nowhere. */
export interface Point {
  type: 'point';
  x: number | null;
  y: number | null;
  /** the id of the node at that point, if any */
  node?: string | null;
}

/** Where the owner points, for everybody else. */
export interface Pointed {
  type: 'pointed';
  x: number | null;
  y: number | null;
  /** as in `point` */
  node: string | null;
}

/** A question to all watchers. */
export interface Poll {
  id: string;
  asked: Ask;
  /** only the owner is told of each new one */
  votes: number;
  /** the most frequent first; null: it still takes answers */
  result: Tally[] | null;
  /** the connected watchers who have not answered; only the owner is told of each change */
  waiting: number;
}

/** The poll was opened, changed or removed. */
export interface Polled {
  type: 'polled';
  poll: Poll | null;
}

/** Answers `ping`. */
export interface Pong {
  type: 'pong';
  ref: number;
}

/** A question about what the run will show. */
export interface Prediction {
  question: string;
  options: string[];
  /** the option that the run showed; null: the question has no grade */
  right: number | null;
}

/** Ask what a publication would do at the moment shown. Without `node`, `fail` and `move`, cancel the last request. */
export interface Preview {
  type: 'preview';
  /** chosen by the browser, repeated in the answer */
  ref: number;
  /** the id of the publisher; null: try up to three of the scenario's publishers */
  node?: string | null;
  /** as in `publish`; without this and `content`, the server chooses */
  channel?: string | null;
  /** as in `publish` */
  content?: Record<string, unknown> | null;
  /** what fails first: the id of a node, or the ends of a link */
  fail?: string[];
  /** a node that moves before anything else happens */
  move?: PreviewMove | null;
  /** false: answer only with the links after `move` */
  publishes?: boolean;
  /** if the run has fallen behind its speed, it waits until this connection's next `preview`; only for the owner */
  holds?: boolean;
}

/** A transmission to one receiver in a preview, with the same values as a send in a state frame. */
export interface PreviewHop {
  /** when it would be sent */
  t: number;
  /** index */
  sender: number;
  /** index */
  receiver: number;
  /** the sender's ring position, or -1 */
  from_pos: number;
  /** a ring position, the index of a distant destination, or -1 */
  to_pos: number;
  /** the index of the message in the protocol's `messages` */
  kind: number;
  /** the reason for its loss, such as `dead-link`; empty: it is not lost */
  lost: string;
  /** whether it is a part of the route by which a subscriber first gets it */
  on_route: boolean;
}

/** A move to try in a preview, with the fields of `move-node`. */
export interface PreviewMove {
  node: string;
  x: number;
  y: number;
}

/** What would become of one publication. Nodes are ids, and each subscriber but the publisher is in one group. */
export interface PreviewOutcome {
  /** the publisher */
  node: string;
  /** the channel, or the content in words */
  channel: string;
  /** each subscriber but the publisher in exactly one group, by its state */
  subscribers: SubscriberGroup[];
  /** the subscribers that would get it */
  delivered: Record<string, Delivered>;
  /** whether the publisher itself subscribes to it */
  is_by_subscriber?: boolean;
  /** null: the route of a delivery is unknown */
  transmissions: number | null;
  /** false: copies still travel, so `transmissions` is a lower bound */
  finished: boolean;
  /** in the order of sending; only the first outcome has them */
  hops: PreviewHop[];
  /** the number of further hops, beyond the limit of 4,000 */
  left_out: number;
  /** the frames, in the first outcome and only if a node would broadcast it */
  air: Air | null;
  /** the copies on the ring, in the first outcome and only if the protocol declares intervals */
  intervals?: Intervals | null;
}

/** The answer to `preview`. A request that a later request has replaced gets no answer. */
export interface Previewed {
  type: 'previewed';
  ref: number;
  /** the moment at which the copy of the run published */
  t: number;
  /** one for each publisher that was tried, the worst first */
  outcomes: PreviewOutcome[];
  /** the radio loses messages at random, so this is one possible outcome */
  by_chance: boolean;
  /** why `outcomes` is empty, if a publication was asked for */
  none: NoPreview | null;
  /** the links after the request's `move`, even without a preview; null for a client, while a fault is hidden or a poll is open, and in mobile networks that reuse neighbour slots */
  moved: PreviewedMove | null;
}

/** A link that a moved node would have. */
export interface PreviewedLink {
  /** the index of the node at the other end */
  node: number;
  /** the mean received power with shadowing; null if the radio has no powers */
  dbm: number | null;
  /** how far `dbm` is above the sensitivity, or above the least power of a link if that is higher */
  margin_db: number | null;
}

/** What a move would change. Only links that work in both directions count, and clients are left out. */
export interface PreviewedMove {
  links: PreviewedLink[];
  /** the indices of the nodes that the node is linked with now */
  before: number[];
  /** the number of partitions now */
  partitions: number;
  /** how many of these partitions the node would connect; 1: it joins none */
  joined: number;
  /** into how many partitions the node's partition would fall; 1: it stays whole */
  split: number;
}

/** The text of one call of `print`, and the line of the call. */
export interface Printed {
  line: number;
  text: string;
}

/** What is wrong with a request, and what is allowed instead. */
export interface Problem {
  /** where the error is, such as `events[2].link` */
  path: string;
  /** what was found there, shortened, as JSON */
  value: string;
  /** what is allowed instead */
  allowed: string;
  /** what is wrong, in a sentence */
  message: string;
  /** only for errors on which clients act */
  kind?: 'plug-in' | 'no-such-publication' | null;
  /** only if `find` has found nothing */
  searched?: Searched | null;
}

/** The point at x = 0, y = 0 in the coordinates of a projected map, such as UTM. */
export interface ProjectedOrigin {
  /** what is added to a node's x to get its true coordinate */
  x: number;
  /** the same for y */
  y: number;
}

/** A kind of fault or change that a protocol guarantees to cope with. After it, and a settling time, each publication reaches each connected subscriber exactly once, and no other node. */
export interface Promise {
}

/** A promise, whether the protocol makes it or not. */
export interface PromiseCase {
  promise: string;
  /** ends the sentence "It delivers when" */
  title: string;
  meaning: string;
  /** the checker's smallest run that breaks it */
  counterexample: Demo | null;
  /** whether it is a weakness that comes from Ringcast's reconstruction */
  reconstructed: boolean;
}

/** One promise. It is ok only if all its cases were run. */
export interface PromiseResult {
  promise: string;
  /** ends the sentence `It delivers when` */
  title: string;
  state: 'ok' | 'failed' | 'not promised' | 'not tested';
  /** the number of cases that passed */
  cases: number;
  /** the deliveries that these cases required */
  deliveries: number;
  /** why it is not promised, or which failure was excused if it is ok */
  reason: string;
  /** whether the weakness is due to Ringcast's reconstruction */
  reconstructed: boolean;
}

/** What would happen if a scenario were started. */
export interface Proposal {
  /** top-level fields to replace so that the run is sensible */
  change: Record<string, unknown>;
  /** what `change` adapts, and what to expect of the run */
  notes: string[];
  /** why the run would probably not be what the user wants */
  warnings: string[];
  /** `warnings` with their kinds */
  warning_details: WarningDetail[];
  /** the values that Ringcast would choose, by paths such as `workload.start_s` */
  automatic: Record<string, unknown>;
  /** how many measured links the run would have; null: none were measured */
  direct_links: DirectLinks | null;
  /** why the scenario cannot start; null: it can start */
  problem: Problem | null;
  /** `problem` in a student's words; empty if there are no simpler words */
  reason: string;
  /** a remedy for `problem` or for the warnings */
  way_out: WayOut | null;
}

/** A protocol's declaration. */
export interface Protocol {
  name: string;
  title: string;
  summary: string;
  source: string;
  /** the title without an abbreviation in brackets */
  short_title: string;
  /** the year of the source, perhaps after its conference */
  published: string;
  full_name: string;
  /** the title of a group of protocols for the same kind of network */
  family: string;
  /** how it works, in a few sentences */
  how: string;
  /** the protocol's assumptions, one sentence each */
  assumes: string[];
  /** the promises that it does not make, such as link-fails, with the reason; it makes all others */
  weaknesses: Record<string, string>;
  stabilises: boolean;
  /** whether judges can tell when the whole protocol has recovered */
  wholly_judged: boolean;
  /** whether the compiled engine can run it */
  compiled: boolean;
  /** false for a class without the method `corrupt` */
  corruptible: boolean;
  /** events by which an application asks its node for something */
  services: ('subscribe' | 'unsubscribe' | 'publish')[];
  /** whether nodes show a routing table */
  has_table: boolean;
  /** the periodic timers, by the names that `set-timer` takes */
  timers: string[];
  /** whether subscriptions and publications may name attributes in place of a channel */
  by_content: boolean;
  /** the loss rates at which to measure how loss affects delivery */
  losses: number[];
  /** whether a plug-in may take this name from a built-in protocol */
  replaceable: boolean;
  /** the protocol's own metrics, if it has any, by column name, such as count.retries or mean.queue */
  metrics?: Record<string, OwnMetric> | null;
  /** bottom up */
  layers: DeclaredLayer[];
  messages: DeclaredMessage[];
  params: Param[];
  /** structures to draw, and the fields they are read from */
  overlays: Record<string, Record<string, string>>;
}

/** A protocol's parameters, as far as they are given. */
export interface ProtocolAsked {
  params?: Record<string, unknown>;
}

/** The code that a protocol runs. */
export interface ProtocolSource {
  /** the protocol's own first, then its layers from the top down */
  files: SourceFile[];
  /** why the protocol's own file is missing; empty if the file is present */
  note: string;
  /** the rule that handles a publication; null: none is shown */
  start: CodePlace | null;
}

/** A publication; sent when published and whenever it changed. */
export interface Publication {
  type: 'publication';
  id: string;
  /** what sends and deliveries in state frames call it */
  number: number;
  t: number;
  /** id of the publisher */
  node: string;
  channel: string;
  data: unknown;
  /** each subscriber but the publisher in exactly one group, by its state */
  subscribers: SubscriberGroup[];
  /** the deliveries so far by node id, including late subscribers */
  delivered: Record<string, Delivered>;
  /** the number of duplicate deliveries */
  duplicates: number;
  /** the number of transmissions, which is incomplete if the route of a delivery is unknown */
  messages: number;
  /** whether all expected receivers got it */
  done: boolean;
  /** whether no copy is left. If so, `delivered`, `duplicates` and `messages` will not change again */
  final: boolean;
  /** whether a node has broadcast it */
  is_broadcast?: boolean;
  /** whether the publisher itself subscribed to it at that time. `subscribers` never includes the publisher */
  is_by_subscriber?: boolean;
}

/** The node published. */
export interface PublicationLine {
  t: number;
  /** index of the node it happened at, or -1 */
  node: number;
  kind: 'publication';
  publication: string;
  channel: string;
  /** how many should get it */
  expected: number;
}

/** A radio as a scenario document has it. */
export interface RadioAsked {
  radio: Record<string, unknown>;
}

/** What the settings of a radio mean in practice. */
export interface RadioSummary {
  /** a sentence, or empty */
  summary: string;
  /** the distance at which half of the frames arrive; null: no such distance */
  range_m: number | null;
}

/** Bytes, air time and energy, for a viewer whose `show` asks for them. */
export interface RadioUse {
  type: 'radio-use';
  t: number;
  total: Usage;
  /** id of the node that has the highest `energy_j` */
  busiest: string;
  most_energy_j: number;
  tint: 'bytes' | 'air_time_s' | 'energy_j' | 'radio_on_share' | null;
  /** the values of `tint`, by node index; empty without `tint` */
  values: number[];
  /** of the node with the highest share */
  budget: NodeBudget | null;
  /** of the node with the shortest battery life */
  first_empty: NodeBudget | null;
  /** about the duty cycle and the projected battery life */
  warnings: string[];
  /** `warnings` with their kinds */
  warning_details: WarningDetail[];
  /** only if the radios sleep */
  sleep?: SleepingRadios | null;
}

/** What became of the latest publications, at most 2,000, in the order of their numbers. */
export interface Reached {
  /** the number of the first publication in these lists */
  first: number;
  t: number[];
  /** the number of expected subscribers */
  expected: number[];
  /** how many of these subscribers have received it */
  reached: number[];
  /** for how many of these subscribers a copy is in flight */
  on_its_way: number[];
  /** for how many of these subscribers a copy is stored; the others missed it */
  kept: number[];
}

/** The node received a message. */
export interface ReceiveLine {
  t: number;
  /** index of the node it happened at, or -1 */
  node: number;
  kind: 'receive';
  message: string;
  sender: number;
}

/** How long each judged layer took to recover in the latest episode of the report; null: not legitimate now. */
export interface Recovery {
  /** the virtual time of power-on, the fault or the change of subscriptions */
  t: number;
  /** the commands of that time by what they do; empty: power-on */
  caused_by: Record<string, number>;
  /** from the fault until the layer was legitimate, to stay so */
  seconds: (number | null)[];
  /** the same durations in asynchronous rounds */
  rounds: (number | null)[];
  /** as in the report: when errors last returned */
  relapsed_s: number | null;
  /** `t`, or the beginning of the unfinished episodes directly before this episode; null: power-on */
  unsettled_s: number | null;
  /** the first fault since `unsettled_s`, or else the first change of subscriptions: its index in the scenario's events, or the generated command */
  cause: number | Record<string, unknown> | null;
  /** the number of commands that have followed `cause` */
  more: number;
  /** what the story line and the timeline show; the server always sends it */
  reading: RecoveryReading | null;
  /** the steps since the latest fault; missing while `reading.phase` is `unjudged` or a fault is hidden */
  steps?: RepairSteps | null;
  misses: FaultMisses;
  /** the missed deliveries of the last minute, which a slow radio stretches */
  recent_misses: number;
  /** only if a delivery has been missed since the warm-up */
  has_misses?: boolean | null;
  /** the same for the latest episode, if a change of subscriptions has opened it */
  subscription_misses?: FaultMisses | null;
}

/** The state of the latest recovery, with the times of its episode in the report. */
export interface RecoveryReading {
  /** growing: the start-up lasts; healing: later errors last; relapse: chance has made layers wrong whose times were final; legitimate: all judged layers are correct; unjudged: no layer has a judge, or nodes move in a run without a fault */
  phase: 'growing' | 'healing' | 'legitimate' | 'relapse' | 'unjudged';
  /** what opened the episode */
  kind: 'start' | 'fault' | 'subscription';
  /** the first of the faults that overlap, as in `Recovery.cause`; null: power-on */
  cause: number | Record<string, unknown> | null;
  /** the number of commands that have followed `cause` */
  more: number;
  /** the time of `cause`, or 0 */
  caused_s: number;
  /** `caused_s`, or when a subscription began that was still spreading then */
  unsettled_s: number;
  /** `caused_s`, or when errors returned or a relapse began; null: none is known now */
  wrong_since_s: number | null;
  /** when the episode began, so the last of those faults */
  counted_from_s: number;
  /** when all layers had recovered, also during a relapse; null: not yet */
  correct_since_s: number | null;
  /** from `counted_from_s` until `correct_since_s` */
  took_s: number | null;
  /** whether `took_s` is final */
  final: boolean;
  /** how many of the lowest layers have final times */
  final_layers: number;
  /** the end of the fault storms and loss bursts that last now */
  faults_until_s?: number;
  /** they have lasted until the run's end, so there is no healing time */
  is_cut_off?: boolean;
}

/** Return to the branch and time at which the latest undo was requested. */
export interface Redo {
  type: 'redo';
  /** chosen by the browser, repeated in the answer */
  ref: number;
}

/** Name a branch, which may be the current branch. */
export interface Rename {
  type: 'rename';
  branch: number;
  name: string;
}

/** Open a poll again that a restart of the server has lost. Ignored if the session has had a poll since then. */
export interface ReopenPoll {
  type: 'reopen-poll';
  /** its id */
  poll: string;
  asked: Ask;
}

/** What the checker finds if messages may overtake each other. */
export interface Reordering {
  /** the distinct states that its search has visited */
  states: number;
  /** the counterexample in words; empty: the search has found none */
  sentence: string;
  /** the counterexample */
  scenario: Record<string, unknown> | null;
}

/** The steps of the repair from the latest fault, or else from the start, until the moment shown. */
export interface RepairSteps {
  /** the time of the latest fault, or 0 */
  from_s: number;
  /** the latest periods, without gaps; the time after the last error is not a period */
  periods: StepPeriod[];
  /** how many earlier periods are not listed */
  left_out: number;
  /** of all periods, also of those that are left out */
  totals: StepTotals;
  /** the same until `correct_since_s`, so they add up to the healing time */
  healing: StepTotals;
  /** when all judged layers had recovered from that fault; null: not yet */
  correct_since_s: number | null;
  /** whether `correct_since_s` is final */
  final: boolean;
  /** the lowest wrong layer now; null: no errors */
  current: number | null;
  /** whether the current step, or a later step, has already had a period */
  returned: boolean;
  /** how many relapses have begun since `correct_since_s` */
  relapses: number;
  /** whether earlier errors remained at the fault */
  was_wrong: boolean;
  /** the interval of the samples, which limits the resolution */
  sample_s: number;
  /** null unless the fault is the failure of one link or node, and there is a tree */
  failed: FailedPart | null;
}

/** A value that a line has produced once or several times in a row. */
export interface RepeatedValue {
  value: string;
  times: number;
}

/** The entries that were old, and are not old now. */
export interface ReplacedEntries {
  count: number;
  /** how many of them a check has replaced or emptied */
  expired: number;
  /** how many of them are empty now */
  empty: number;
  /** how many of them are wrong now */
  wrong: number;
  /** the subscribers at which they point now */
  next_nodes: number[];
}

/** How an entry has stopped pointing at the position `before` of a node that has unsubscribed. */
export interface Replacement {
  t: number;
  before: number;
  /** its value right afterwards; -1: it was emptied */
  after: number;
  /** its age at that time; null: entries have no age */
  age_s: number | null;
  /** `check`: it had expired; `timer`: any other periodic rule */
  cause: 'check' | 'message' | 'timer';
  /** the name of the message if that is the cause, or empty */
  message: string;
}

/** Another run for an existing session. */
export interface RestartAsked {
  scenario: Record<string, unknown> | null;
  link: string | null;
  example: string | null;
  /** start the run when the first viewer connects; default: true, but false for a link */
  play: boolean | null;
  /** simulate the start-up at a higher speed, and return to the usual speed shortly before the first publication or command */
  hurry: boolean;
  /** first simulate a scenario or an example up to this virtual time at full speed; default: 0, or for an example shortly before its main event */
  from_s: number | null;
  /** the expected digest of a scenario or an example at its duration_s; `run.verified` reports whether it matched */
  digest: string | null;
  /** the session's token */
  token: string;
}

/** The verdict and the score of an attempt at a lesson's challenge. */
export interface Result {
  /** refused: it has ended and not reached the goal; other run: not one of the challenge */
  state: 'open' | 'solved' | 'refused' | 'other run';
  /** the value of the measure that counts; null: it has none */
  value: number | null;
  /** the value with its unit */
  text: string;
  /** why it was refused, or is another run; **bold** and `code` as in Markdown */
  reason: string;
  /** the attempt has the commands of the lesson's solution, perhaps at other times */
  is_solution: boolean;
}

/** A copy that jumps from the position `start` to `goal`, and must serve the interval from `start` to `end`. */
export interface RingCopy {
  t: number;
  sender: number;
  receiver: number;
  start: number;
  goal: number;
  end: number;
  /** the copy that its sender had received; -1: the publisher sent it */
  parent: number;
  /** the lost copy that it repeats, or -1 */
  replaces: number;
  /** the length of the ring, as the sender believed */
  length: number;
  /** the next subscriber after `start` in the sender's table, or -1 */
  next: number;
  /** the alternatives in its interval that are nearest to the goal */
  jumps: Jump[];
  /** the number of further alternatives */
  more_jumps: number;
  /** the goal is the farthest allowed position that does not pass `next` */
  is_farthest: boolean;
  /** `left`: its interval leaves what remains of its parent's interval after the parent's goal; `goal-outside`: its goal is not in its interval; `overlap`: its interval overlaps that of an earlier copy with the same parent; empty: it is correct */
  fault: '' | 'goal-outside' | 'left' | 'overlap';
  /** the positions of the subscribers without the publication that it jumps over */
  passed: number[];
}

/** The entries of all working nodes for one channel. */
export interface RingEntries {
  channel: string;
  entries: RingEntry[];
  /** the latest, until the next publication or a renumbering of the ring */
  subscription: NewSubscription | null;
  /** the routes are the lowest wrong layer, after a fault or after several nodes have left */
  is_repair?: boolean;
  /** the entry to explain: where the latest wasted route begins, or else the oldest of the old entries, of the replaced entries, or in a repair of the wrong entries */
  focus?: EntryName;
}

/** The next subscriber that a node stores for one of its ring positions. `next` and `candidate` are positions. An optional field is missing if it does not apply or is not known. */
export interface RingEntry {
  node: number;
  /** the `key` of its row in the node's table */
  key: number;
  position: number;
  next: number;
  /** it replaces `next` unless that is renewed */
  candidate: number;
  is_wrong: boolean;
  /** the node at `next`, if it subscribes */
  next_node?: number;
  /** the node at `candidate`, if it subscribes */
  candidate_node?: number;
  /** if the protocol declares leases */
  lease?: EntryLease;
  /** when a message made it the candidate */
  candidate_t?: number;
  /** the entry is old: `next` is a position of this node, which has left */
  old_node?: number;
  /** the entry was old, and is not old now */
  replaced?: Replacement;
}

/** The routing entries that the pictures draw. It replaces the previous message of its type. */
export interface Routes {
  type: 'routes';
  /** towards the subscriber in `show`, or the only subscriber */
  next_hops: NextHops | null;
  /** for the channel in `show`, or that of a new subscription, an unsubscription or a repair */
  ring: RingEntries | null;
  unsubscription: Unsubscription | null;
  /** null: none are declared, or `ring` is null */
  leases: LeaseRules | null;
}

/** A row of a table. */
export interface Row {
  cells: string[];
  wrong: boolean;
  /** the latest publication here used this entry */
  in_use: boolean;
  /** the key with which to ask for the entry's origin */
  key: number;
  details: CellDetails[];
}

/** One node has handled one event. */
export interface RuleCall {
  node: string;
  /** `own-message`: from `net.after`; `returned`: nobody acknowledged it; `start`: a node's object is made */
  cause: 'message' | 'timer' | 'command' | 'own-message' | 'returned' | 'start';
  /** the neighbour that the message came from, or was meant for */
  sender: string | null;
  /** of a timer: the function and its arguments, or null in the declared style */
  message: MessageValue | null;
  /** where it begins; null: not in a file that is shown, or the node only forwarded */
  rule: CodePlace | null;
  /** in the order in which the files were entered */
  lines: FileLines[];
  values: LineValue[];
  /** how many lines ran after the limit for `values` was reached */
  lines_without_values: number;
  outputs: RuleOutput[];
  /** how many are left out */
  more_outputs: number;
  changes: VariableChange[];
  more_changes: number;
  /** the rule's argument `j`, if it is a neighbour's slot */
  slot: number | null;
  /** the ids of the node's neighbours, by slot; empty for a method */
  neighbours: string[];
  /** the node's variables after the rule; changed tables come first */
  tables: StateTable[];
}

/** A call of `net` by a rule. */
export interface RuleOutput {
  /** `timer`: from `self.after` or `self.every` */
  how: 'broadcast' | 'unicast' | 'send' | 'forward' | 'after' | 'timer' | 'deliver';
  /** a node's id; null: all neighbours, or the node itself */
  to: string | null;
  /** for `deliver`: the channel and the publication; for `timer`: the function and its arguments */
  message: MessageValue;
  /** null: not in a file that is shown */
  place: CodePlace | null;
}

/** The current status of the run. */
export interface RunState {
  type: 'run';
  /** the moment shown */
  t: number;
  /** the latest simulated time while a past time is shown, or null while the present is shown */
  present: number | null;
  /** a counter of jumps in time. When it changes, the viewer should clear its picture, and a full frame follows */
  jumps: number;
  /** whether virtual time is advancing, or will advance after the current replay */
  playing: boolean;
  /** the requested speed */
  speed: number;
  /** the speed that applies instead while the run hurries through its start-up */
  hurrying: number | null;
  /** the measured speed, in virtual seconds per real second; 0 while paused */
  achieved: number;
  /** the run has fallen behind, and waits for a `preview` with `holds` */
  held: boolean;
  /** 16 hexadecimal digits: a hash over every send, receipt, drop and delivery so far */
  digest: string;
  /** engine events so far */
  events: number;
  /** the number of viewers, counted on the track with the most connections */
  viewers: number;
  /** watchers whose map follows the owner's */
  followers: number;
  /** messages sent, by name */
  counts: Record<string, number>;
  /** the frames that went on the air, of every kind */
  transmissions: number;
  /** the same messages in three categories; empty: all messages go to neighbours */
  travel: Record<string, Travel>;
  /** messages lost, by reason */
  dropped: Record<string, number>;
  /** whether the session has reached its limit of virtual time */
  ended: boolean;
  /** the `until` request in effect, or null. If `playing` is false, its condition has been met */
  until: Until | null;
  /** the run has paused at a line of `breakpoints` */
  at_breakpoint: boolean;
  /** the time at which the current replay will end, or null */
  replaying: number | null;
  /** whether the run reached the expected digest. It is null if no digest is expected, or if the digests have not been compared yet */
  verified: boolean | null;
  /** the scenario has commands that the owner gave */
  changed: boolean;
  /** how often `undo` is possible, at least */
  undoable: number;
  /** how often `redo` is possible */
  redoable: number;
  /** false if the server cannot write to its disk, in which case a restart would lose the run */
  saved: boolean;
  recovery: Recovery;
  /** whether the protocol promises to recover; null if no layer has a judge */
  outlook: Outlook | null;
  /** if the protocol fell back on flooding for the latest publication, the number of that `publication` and the `reason`; otherwise null */
  flooded: Flooded | null;
  /** the nodes at which subscriptions meet their publications, such as Hash's brokers; empty during the hunt for a hidden fault. They follow the nodes that a parameter lists, such as `routers` */
  special: SpecialNode[];
  /** on a radio with a time scale above 1, the nodes that wait with a publication for a timer */
  waiting: string[];
  /** who may preview a run of this kind and size now; see also `NoPreview` */
  previews_for: 'all' | 'owner' | 'nobody';
  /** nodes are still finding out which links are good enough to use */
  measuring: boolean;
  /** links are chosen by their measured quality, and not by a handshake alone */
  by_quality: boolean;
  /** when the first measurement of links ends; 0: there is none */
  measured_at: number;
  /** why the run cannot continue from this moment, such as a message storm in a plug-in; otherwise empty */
  stopped: string;
  /** `stopped` with its kind; null: the run can continue */
  stop: Stop | null;
  hunt: Hunt | null;
  /** the current losses; missing if neither the radio nor a command sets any */
  losses?: LinkLosses | null;
  /** warnings about unexpected effects of the parameters, the radio and the commands */
  warnings: string[];
  /** `warnings` with their kinds */
  warning_details: WarningDetail[];
}

/** A scenario whose parts the user may replace. */
export interface ScenarioAsked {
  /** a scenario document; GET /api/schemas/scenario describes it */
  scenario: Record<string, unknown>;
}

/** One systematic search. Only the state `complete` means that everything within the bounds was tried. */
export interface SearchResult {
  family: string;
  title: string;
  state: 'complete' | 'cut short' | 'failed' | 'unconfirmed' | 'not finished';
  /** the size of the largest networks */
  nodes: number;
  /** the bounds in a few words */
  bounds: string;
  cases: number;
  states: number;
  /** what the search varies */
  covered: string;
  /** what the search holds fixed */
  fixed: string;
  /** explains any state other than `complete`, or a search without cases */
  note: string;
}

/** The period in which a search has found no event. */
export interface Searched {
  from_s: number;
  to_s: number;
  /** the search ended at its time limit */
  cut_short: boolean;
}

/** Show another moment of the run to everybody; the run itself stays as it is. */
export interface Seek {
  type: 'seek';
  /** the time to show; null, or a time in the future, returns to the present */
  t: number | null;
}

/** Ask for `inspect` messages about this node, until another one is selected. */
export interface Select {
  type: 'select';
  /** id */
  node: string | null;
  /** whose routing table to send */
  channel?: string | null;
}

/** The node sent a message. */
export interface SendLine {
  t: number;
  /** index of the node it happened at, or -1 */
  node: number;
  kind: 'send';
  /** its name */
  message: string;
  /** index of the receiver, or -1: all neighbours, or those of the overlay `over` */
  to: number;
  over: string;
  /** the message's fields, by name */
  fields: Record<string, unknown>;
}

/** How often a kind of message was sent. */
export interface SentMessages {
  message: string;
  count: number;
}

/** The public information about a session. */
export interface SessionInfo {
  id: string;
  /** the document's name */
  name: string;
  protocol: string;
  nodes: number;
  t: number;
  digest: string;
  viewers: number;
  playing: boolean;
  /** whether the session is stored on disk; a visit loads it again */
  parked: boolean;
}

/** The publications that a compared run's reach covers, and their metrics of these names. */
export interface SettledDeliveries {
  publications: number;
  expected: number;
  delivered: number;
  subscribed: number;
  received: number;
}

/** The run so far as a share link. */
export interface SharedLink {
  fragment: string;
  length: number;
  /** path and fragment to append to the server's address */
  url_path: string;
  digest: string;
  end_s: number;
  engine: string;
  /** whether the link is so long that a short link (POST /api/links) should be offered */
  short: boolean;
}

/** The moment that the link of this session is about. */
export interface SharedMoment {
  t: number;
  /** a slightly earlier time, from which the replay starts */
  from_s: number;
  /** from the person who shared the link; may be empty */
  question: string;
}

/** A short link, content-addressed and immutable. */
export interface ShortLink {
  hash: string;
  path: string;
  /** the expiry date, which is postponed each time the link is opened */
  kept_until: string;
}

/** Choose what to stream besides the publications and subscriptions in flight and their losses. */
export interface Show {
  type: 'show';
  /** names: these in flight, and lost */
  messages: string[];
  /** also show every message that the radio loses */
  losses?: boolean;
  /** send `radio-use` messages */
  totals?: boolean;
  /** also send the value of this metric for each node */
  tint?: 'bytes' | 'air_time_s' | 'energy_j' | 'radio_on_share' | null;
  /** the id of the subscriber for `next_hops` in `routes` */
  towards?: string | null;
  /** the channel for `ring` in `routes` */
  entries?: string | null;
}

/** The step of a lesson that the owner shows. Watchers get its text from GET /api/lessons/{name}. */
export interface ShownStep {
  /** of the lesson */
  name: string;
  /** 1 is the first */
  step: number;
  /** whether the step has run, so that its result is shown */
  has_run: boolean;
  /** the result, such as `1 fault`, if the run has solved the step's challenge */
  solved_with: string | null;
}

/** How long sleeping radios have been on since the warm-up, as in the run report. */
export interface SleepingRadios {
  warmup_s: number;
  /** null until a node has been on after the warm-up */
  mean_radio_on_share: number | null;
  most_awake: NodeBudget | null;
  /** if so, the radio times and battery lives are not validated */
  is_overloaded: boolean;
  /** if so, time without traffic overstates the battery lives */
  has_traffic_gap: boolean;
}

/** A file of a protocol or of one of its layers. */
export interface SourceFile {
  /** such as `engine/protocols/psvr.py`; for a plug-in, only the file's name */
  file: string;
  text: string;
  /** titles of the layers whose rules begin here */
  layers: string[];
}

/** A line of the protocol. */
export interface SourceLine {
  text: string;
  /** in this step */
  ran: boolean;
}

/** A node at which subscriptions and publications meet, or to which a parameter gives a role. */
export interface SpecialNode {
  /** its id */
  node: string;
  /** what the protocol calls it, such as "broker" */
  role: string;
  /** the channel or filter in words, or the number of filters if there are several; empty for the role from a parameter */
  of: string;
}

/** Set how fast virtual time passes. */
export interface Speed {
  type: 'speed';
  /** virtual seconds a second */
  value: number;
}

/** How the reach of a value compares with the reach of its rivals, and what follows for a ranking. */
export interface Standing {
  /** the share of all subscribers that were reached; null: unknown, or no deliveries to make */
  reach: number | null;
  /** the highest reach of the value and its rivals */
  best_reach: number | null;
  /** the deliveries to make, per run; null: unknown */
  deliveries: number | null;
  /** the most of the value and its rivals */
  most_deliveries: number | null;
  /** the deliveries that took place in the measured time, per run; null: unknown */
  in_time: number | null;
  /** the most of the value and its rivals */
  most_in_time: number | null;
  /** the reach is clearly below the best, so the value can lose, but cannot win */
  is_starred: boolean;
  /** what must be said if the value wins: its reach is behind the best, is low or is unknown, it has fewer deliveries to make, or it makes fewer of them in the measured time */
  caveats: ('behind' | 'low' | 'fewer-deliveries' | 'postponed' | 'unknown')[];
  /** whether all subscribers of all rivals were reachable, equally many, or different shares; unknown: the results are old, and `reach` may be the delivery ratio; nodes: `reach` is the share of the pairs of nodes that are connected, and the standing concerns only the metrics of recovery */
  reachability: 'complete' | 'equal' | 'different' | 'unknown' | 'nodes';
}

/** An entry of a variable. */
export interface StateCell {
  value: string;
  /** the value before the rule ran; null: it has not changed */
  old: string | null;
}

/** A variable. */
export interface StateColumn {
  /** as in the code */
  name: string;
  /** in words */
  label: string;
}

/** The entries that have the same indices. */
export interface StateRow {
  /** the indices, with the neighbour, node or channel that each stands for */
  label: string;
  cells: StateCell[];
}

/** The variables of one layer that have the same axes. */
export interface StateTable {
  /** of the layer */
  title: string;
  /** the files that declare the layer's state or one of its rules */
  files: string[];
  /** what the rows stand for, such as `slot`; empty: there is only one row */
  index: string;
  columns: StateColumn[];
  rows: StateRow[];
  /** whether rows are left out for lack of space */
  has_more: boolean;
  /** whether rows are left out that still have their initial values */
  has_unused: boolean;
}

/** Pause, then advance by one engine event, one round (every live node's timers fire) or one second. */
export interface Step {
  type: 'step';
  what: 'event' | 'round' | 'second';
  /** towards the past */
  back?: boolean;
}

/** A period in which the lowest wrong layer stayed the same. */
export interface StepPeriod {
  from_s: number;
  to_s: number;
  /** an index into the judged layers; null: no errors */
  layer: number | null;
  /** repair: a part of the healing time; earlier: the same, but the layer has been wrong since before the fault; relapse, subscription: errors after the healing time; correct: no errors */
  kind: 'repair' | 'earlier' | 'relapse' | 'subscription' | 'correct';
}

/** Where the time went. */
export interface StepTotals {
  /** for each judged layer, how long it was the lowest wrong layer */
  layers_s: number[];
  /** how long there were no errors */
  correct_s: number;
}

/** The rules that ran in the latest step or command; otherwise, those of all events at exactly the time shown. */
export interface StepTrace {
  t: number;
  /** as in the socket's `run` message: the moment that this is about */
  events: number;
  /** `do` of the commands that took effect */
  commands: string[];
  /** in order; empty: no rule ran, as when a message is lost */
  calls: RuleCall[];
  /** how many are left out */
  more_calls: number;
}

/** Why a run cannot continue. */
export interface Stop {
  /** complete sentences for a reader; the wording may change in any version */
  text: string;
  /** the section of the set-up panel that can fix it; null: there is none */
  form: 'network' | 'protocol' | 'radio' | 'traffic' | null;
  /** the setting to change in `form`; null: no single setting */
  field: string | null;
  /** message-storm: a plug-in's messages kept multiplying; code-error: its code raised another error; scenario-error: a command could not take effect, or a table was too small */
  kind: 'message-storm' | 'code-error' | 'scenario-error';
  /** `text` as a clause that can follow a colon */
  reason: string;
}

/** The fragment behind a short link. */
export interface StoredLink {
  fragment: string;
  kept_until: string;
}

/** A broker has sent publications that it had stored for a subscriber. */
export interface StoredSent {
  node: number;
  count: number;
}

/** The subscribers that are in the same state for a publication, and whether their deliveries were expected. */
export interface SubscriberGroup {
  state: 'arrived' | 'on-its-way' | 'kept' | 'missed' | 'out-of-reach' | 'switched-off';
  expected: boolean;
  ids: string[];
}

/** What Ringcast will choose for the settings that a sweep omits, judged by a few of its runs. */
export interface SweepAutomatic {
  /** by path: the only automatic value, the ends of a range of numbers, or several other values */
  values: Record<string, unknown[]>;
  /** by path, the settings that no run uses, each with the cause */
  ignored: Record<string, string>;
}

/** What a user should know before starting a sweep on this server. */
export interface SweepAvailability {
  /** why this server runs no sweeps; null: it runs sweeps */
  refusal: string | null;
  /** why a sweep may fail; null: no reason is known */
  warning: string | null;
  /** whether starting a sweep needs the operator's key */
  needs_key: boolean;
}

/** Point b minus point a, which differ on the compared axis only. Runs with the same seed form a pair. */
export interface SweepDifference {
  point_a: number;
  point_b: number;
  metric: string;
  n: number;
  mean: number | null;
  ci95_low: number | null;
  ci95_high: number | null;
}

/** An axis of a sweep as a dimension of a chart. It lists as many values as a summary can have points. */
export interface SweepDimension {
  /** the path of the first field */
  key: string;
  title: string;
  /** the axis in a sentence, such as "loss" or "the number of nodes" */
  noun: string;
  /** the titles of the fields that change with it */
  along: string[];
  unit: string;
  numeric: boolean;
  /** words numbers of a numeric axis, such as "{} nodes" or "a lease of {} s" */
  amount: string;
  /** as in the points of the summary */
  values: (string | number | boolean)[];
  /** of the values, without the title and the unit */
  names: string[];
  /** names that can stand alone, such as "PSVR" or "mean degree 12" */
  labels: string[];
  /** the protocol at each value, if the axis changes the protocol */
  protocols?: string[] | null;
}

/** Single runs, as columns: an even selection, with the median and the worst run of each point. */
export interface SweepDots {
  run: number[];
  point: number[];
  seed: number[];
  value: number[];
  /** runs finished so far */
  of: number;
  /** on request: the means of these dots, without intervals */
  points?: SweepPoint[] | null;
}

/** What a sweep would take, estimated from a few of its runs. */
export interface SweepEstimate {
  runs: number;
  /** of `runs`, those that this server has simulated already */
  kept_runs: number;
  points: number;
  /** rough estimate of the duration; null: unknown */
  seconds: number | null;
  disk_mb: number;
  /** how runs will be simulated: compiled, interpreted or routes */
  method: string;
  /** runs at a time */
  workers: number;
  /** metrics that will be measured */
  metrics: string[];
  /** all possible metrics */
  measurable: string[];
  /** the titles of these metrics, by name */
  measures: Record<string, SweepMeasure>;
  /** what to know before starting */
  warnings: string[];
  /** the `warnings` that concern the runs, with their kinds */
  warning_details: WarningDetail[];
}

/** A run that ended with an error. */
export interface SweepFailure {
  run: number;
  point: number;
  seed: number;
  error: string;
}

/** What makes a choice the best. Each combination of the axes that `choose` does not name gets a verdict. */
export interface SweepGoal {
  /** the metric whose mean should be lowest */
  minimise?: string | null;
  /** the metric whose mean should be highest */
  maximise?: string | null;
  /** what a winner must meet */
  bounds: GoalBound[];
  /** the axes whose values are the choices, by their first paths */
  choose: string[];
}

/** A sweep that was deleted. */
export interface SweepGone {
  id: string;
}

/** Points that one metric cannot compare with the points that differ from them only on one axis. */
export interface SweepIncomparable {
  metric: string;
  /** the first path of the axis */
  axis: string;
  /** a clause that follows "because" */
  reason: string;
  /** a related metric that can compare them; null: there is none */
  instead: string | null;
  points: number[];
}

/** A mean with its 95 % confidence interval. */
export interface SweepInterval {
  /** runs that have a value */
  n: number;
  mean: number | null;
  sd: number | null;
  ci95_low: number | null;
  ci95_high: number | null;
}

/** What the failure of one node costs. The shares are means over the seeds. */
export interface SweepLoss {
  /** harmless only without a gap */
  state: 'unmeasured' | 'harmless' | 'painted';
  /** why the result is incomplete; the cause may also lie in the baseline */
  gap: 'failed' | 'pending' | 'nothing expected' | 'too few seeds' | null;
  /** the share of the deliveries that is newly cut off */
  cut_off: number;
  /** `measured` if the rule paints it, and otherwise 0 */
  lost: number;
  total: number;
  /** seeds for which both this failure and the baseline have a result */
  seeds: number;
  /** the further loss with a route left, which may be negative */
  measured: number | null;
  /** half of its corrected interval; null: it is not tested */
  margin: number | null;
  /** the run with the largest loss, or else any finished run */
  run: number | null;
}

/** The failures of one combination of the other axes. */
export interface SweepLossMap {
  /** the baseline, in which no node fails */
  point: number;
  /** whether chance can lose frames */
  is_lossy: boolean;
  /** the mean share that the baseline does not deliver */
  baseline: number | null;
  /** in the order of the axis */
  nodes: SweepLoss[];
}

/** The maps of a sweep in which each node fails in turn, from all runs finished so far. */
export interface SweepLosses {
  maps: SweepLossMap[];
  /** runs finished so far */
  of: number;
}

/** What the declaration of a metric's family does not say about one column. */
export interface SweepMeasure {
  /** as it stands in a sentence */
  title: string;
  /** that of a protocol's own metric */
  unit?: string | null;
  /** false: unlike its family, it does not depend on who is reached */
  of_delivered?: boolean | null;
  /** it belongs to the network, so nobody wins it */
  is_optimum?: boolean | null;
}

/** The words for the results of a sweep. */
export interface SweepNames {
  axes: SweepDimension[];
  /** by name, all metrics that its protocols have */
  measures: Record<string, SweepMeasure>;
}

/** The network at the start of a run. */
export interface SweepNetwork {
  facts: NetworkFacts;
  /** depth of the tree in hops; null: depends on the run */
  depth: number | null;
  /** null: too large for a small drawing */
  picture: SweepPicture | null;
}

/** A network for a small drawing. Nodes are numbered. */
export interface SweepPicture {
  x: number[];
  /** the y coordinate, which increases downwards as on a screen */
  y: number[];
  /** the two ends of each link, one link after the other */
  links: number[];
  /** in the tree once all layers are legitimate, -1: none; null: depends on the run */
  parent: number[] | null;
  /** one root for each connected component that has a tree */
  roots: number[];
  /** the id of each node, as events name it */
  ids: string[];
  /** the name of each node */
  names: string[];
  /** the metres in one unit of x and y; null: the positions are only a drawing */
  unit_m: number | null;
  /** the ids of the run's publishers, including clients; null: unknown */
  publishers: string[] | null;
  /** the ids of the nodes and clients that have a subscription at some time after the publications have begun; null: unknown */
  subscribers: string[] | null;
  /** the run's seed, if other seeds may have other publishers or subscribers; otherwise null */
  roles_seed: number | null;
}

/** One combination of the axes' values. */
export interface SweepPoint {
  point: number;
  /** by the path of the axis; objects by their label */
  values: Record<string, string | number | boolean | null>;
  metrics: Record<string, SweepSpread>;
  /** the share of all subscribers that its runs reached; null: unknown, or no deliveries to make */
  reach: number | null;
  /** by the first path of each axis: among the points that differ only on that axis; without axes, under the key "" */
  standings: Record<string, Standing>;
  /** they replace these `standings` for the metrics of recovery, if a rival connects too few nodes */
  recovery_standings?: Record<string, Standing>;
  /** by metric and axis: the standing for that metric, wherever it differs from `standings` */
  metric_standings?: Record<string, Record<string, Standing>>;
}

/** One metric relative to a reference, from all runs finished so far. */
export interface SweepRelative {
  /** from point 0 on, as many as a summary can have */
  points: SweepRelativePoint[];
  dots: SweepDots;
}

/** A point's runs B beside the runs A of its reference that have the same seeds. */
export interface SweepRelativePoint {
  point: number;
  /** the point of the runs A */
  reference: number;
  /** of (B - A)/Ā; it has no values if Ā is 0 and the runs differ */
  spread: SweepSpread;
  /** of B - A */
  difference: SweepInterval;
}

/** One run, and the document that replays it. */
export interface SweepRun {
  run: number;
  point: number;
  seed: number;
  /** by the path of the axis; objects by their label */
  values: Record<string, string | number | boolean | null>;
  /** the metrics of the sweep, and `unfinished`, `kept`, `on_its_way`, `out_of_reach` and `overflows` if they are above 0 */
  metrics: Record<string, number | null>;
  /** as for a point */
  reach: number | null;
  method: string;
  /** the engine version that simulated it */
  engine: string;
  /** at the end of the run; null: the method has none */
  digest: string | null;
  error: string | null;
  /** what to know about its results; null: nothing */
  warnings: string | null;
  /** virtual time of the worst moment; null: none */
  worst_s: number | null;
  /** what happened at that time */
  worst_why: string | null;
  /** by path, the values that Ringcast has chosen for this run */
  automatic?: Record<string, unknown>;
  /** a scenario document, to make a session from */
  document: Record<string, unknown>;
  /** why a session would not repeat this run: its plug-in is missing or differs */
  no_replay?: Problem | null;
}

/** Statistics of one metric over the runs of a point. */
export interface SweepSpread {
  /** runs that have a value */
  n: number;
  mean: number | null;
  sd: number | null;
  ci95_low: number | null;
  ci95_high: number | null;
  min: number | null;
  max: number | null;
  /** percentiles 0 to 100; null where values are few */
  q: number[] | null;
  /** number of the run nearest to the median */
  median_run: number | null;
  /** number of the worst run by this metric */
  worst_run: number | null;
  /** runs without a value because they did not heal; null: unknown */
  unhealed: number | null;
}

/** Statistics of the runs finished so far. */
export interface SweepSummary {
  /** the engine version that simulated them */
  engine: string;
  runs_done: number;
  runs_failed: number;
  /** the first failed run and its error, if known */
  first_error: string | null;
  /** runs whose results come with a warning */
  runs_warned: number;
  /** the first such run and its warnings */
  first_warning: string | null;
  warnings: SweepWarning[];
  /** the compared values that reach clearly fewer subscribers than their rivals */
  reach_warning: string | null;
  /** only if some optimum is just an upper bound */
  has_approximate_optima?: boolean | null;
  incomparable?: SweepIncomparable[];
  /** by path: the only automatic value, the ends of a range of numbers, or several other values */
  automatic?: Record<string, unknown[]>;
  points: SweepPoint[];
  differences: SweepDifference[];
  /** there are more points; summary.csv has all */
  truncated: boolean;
}

/** Which values of an axis can be simulated. */
export interface SweepValues {
  /** for each value, why no run can start with it; null: a run can start, or the value was not tried */
  problems: (string | null)[];
}

/** One kind of warning, with the runs that have it. */
export interface SweepWarning {
  /** null: all warnings of a sweep from Ringcast 2.4.0 or earlier */
  kind: string | null;
  runs: number;
  /** the number of points that these runs belong to; null: unknown */
  points: number | null;
  /** names the runs and the points, and quotes the first run */
  message: string;
  /** `message` with the titles of the forms; may be missing in an old sweep */
  text?: string | null;
}

/** Change to another branch. The run so far is kept as a branch. */
export interface Switch {
  type: 'switch';
  /** chosen by the browser, repeated in the answer */
  ref: number;
  /** its id */
  branch: number;
}

/** A node's routing table. */
export interface Table {
  title: string;
  columns: string[];
  rows: Row[];
  note: string;
  /** null if the protocol routes by content */
  channel: string | null;
  /** `note` without its first sentence, which names the channel */
  remark: string;
}

/** The number of votes for one answer. */
export interface Tally {
  answer: string[];
  votes: number;
}

/** A still picture. Each list of lines holds both ends of each line in turn. */
export interface Thumbnail {
  x: number[];
  y: number[];
  symbols: ('forwards' | 'subscriber' | 'broker' | 'special' | 'publisher' | 'publisher-subscriber' | 'delivered' | 'missed' | 'wrong' | 'failed')[];
  links: number[];
  /** the links of the tree, or the steps of the ring */
  structure: number[];
  /** the links that a publication has crossed by unicast */
  route: number[];
  /** whether the points are the positions of a virtual ring */
  is_ring: boolean;
  /** the metres in one unit of x and y; null: the positions are only a drawing */
  unit_m: number | null;
  /** null: no node has broadcast */
  flood: ThumbnailFlood | null;
  /** the node whose battery is empty first */
  first_empty: number | null;
  /** the copies of the publication, only if they are drawn as arcs around the ring */
  intervals?: Intervals | null;
}

/** The broadcasts of a publication. Each list of arrows holds the sender and the receiver of each arrow in turn. */
export interface ThumbnailFlood {
  senders: number[];
  /** the arrows of the nodes' first copies */
  copies: number[];
  /** the arrows of the copies that collided at nodes without a copy */
  collided: number[];
  /** the nodes that stayed silent although a neighbour missed the publication */
  silent: number[];
}

/** The late start or the early end of the traffic, or the beginning of a long pause. */
export interface TrafficGap {
  edge: 'start' | 'end' | 'pause';
  t: number;
}

/** The cost of messages between distant nodes, counted in three categories. */
export interface Travel {
  /** sent by a rule of the protocol */
  overlay: number;
  /** hops between routers */
  underlay: number;
  /** hops between clients and their routers */
  access: number;
}

/** A broker has changed its next hop towards a subscriber. */
export interface TurnedHop {
  node: number;
  before: number;
  after: number;
  /** x and y of `before` when last heard; empty: unknown */
  before_at: number[];
}

/** A missed delivery, for which one can ask *Why?*. */
export interface TypicalMiss {
  /** its number */
  publication: number;
  /** the id of the node that missed it */
  subscriber: string;
}

/** The choices that cannot replace their part of a scenario. */
export interface Unavailable {
  /** by the name of a built-in network */
  networks: Record<string, Obstacle>;
  /** by the kind of radio */
  radios: Record<string, Obstacle>;
  /** by the name of a protocol */
  protocols: Record<string, Obstacle>;
}

/** Remove the latest command from the scenario and return to the moment before it, or take back a fork. A command that was given in the past is taken back together with its fork. */
export interface Undo {
  type: 'undo';
  /** chosen by the browser, repeated in the answer */
  ref: number;
}

/** What a share link holds. */
export interface Unlinked {
  scenario: Record<string, unknown>;
  engine: string;
  digest: string | null;
  end_s: number | null;
  /** the run starts this many seconds before `end_s`; if null, the run opens paused at `end_s` */
  lead_s: number | null;
  /** set when the link was made by another engine version */
  note: string | null;
}

/** The latest unsubscription, until a node subscribes or a fault occurs. */
export interface Unsubscription {
  t: number;
  channel: string;
  /** its node, after those that left before the routes were correct again */
  nodes: number[];
  /** what the request itself has sent; null: not observed */
  sent: SentMessages[] | null;
  /** no message announces it, now or later; null: not declared */
  is_silent: boolean | null;
  /** a sentence about what the node does, which begins with `It`; or empty */
  leaving_text: string;
  /** for this channel; null: there is no ring */
  wrong_entries: number | null;
  /** the wrong entries for other channels, on a correct ring */
  wrong_elsewhere: number;
  /** null: there is no ring, a lower layer is wrong, or several nodes have left */
  old: OldEntries | null;
}

/** Run until this next happens, then pause. */
export interface Until {
  type: 'until';
  /** a layer becomes incorrect, a node gets a publication, a publication misses a subscriber, or time t is reached */
  what: 'layer' | 'receive' | 'miss' | 'time';
  /** the name of the layer, or the id of the node */
  name?: string;
  /** virtual time */
  t?: number;
}

/** The network in an uploaded file. For a scenario file, this is the network at the start. */
export interface UploadedNetwork {
  /** a topology of kind `explicit`, ready for a scenario document */
  topology: Record<string, unknown>;
  facts: NetworkFacts;
  /** recognised by the content */
  format: string;
  preview: FilePreview;
  /** what a reader should know about it */
  notes: string[];
  /** for a table, which sheet, header, columns and rows were read */
  read_as: string;
  /** positions only: `topology.range_m` is a suggestion that can be changed */
  needs_range: boolean;
  drawing: Drawing;
  /** links that deliver less than half of the frames in a direction; null: nothing was measured */
  weak_links: number | null;
  /** proposed subscribers and traffic, ready for a scenario document */
  workload: Record<string, unknown>;
  /** for a movement file: the mobility, of kind `trace`, ready for a scenario document */
  mobility: Record<string, unknown> | null;
  /** the `notes` with their kinds */
  file_notes: FileNote[];
  /** for the file of a mesh: how to simulate it */
  mesh: MeshProposal | null;
}

/** The bytes, air time and energy that one node or all nodes have used, as in the run report. Sleeping radios are counted after the warm-up, and other radios from the start. */
export interface Usage {
  /** the bytes sent */
  bytes: number;
  publication_bytes: number;
  upkeep_bytes: number;
  /** the time spent sending */
  air_time_s: number;
  receiving_s: number;
  listening_s: number;
  /** the energy for sending and receiving */
  energy_j: number;
  listening_j: number;
  sleeping_s: number;
}

/** An entry of the node's state that a rule has changed. Values have the same notation as message fields. */
export interface VariableChange {
  /** as in the code, such as `st.flood.seen[v][0]` or `self.seen` */
  name: string;
  /** in words, with the neighbour or channel that the entry is for */
  label: string;
  old: string;
  new: string;
}

/** Whether the protocol does what the scenario expects. */
export interface Verdict {
  fails: boolean;
  /** the moment that shows the outcome; for an error, the moment just before it */
  t: number;
  /** the id of the node concerned */
  node: string | null;
  /** what should happen, as a sentence */
  should: string;
  /** what happens, as a sentence */
  happened: string;
}

/** The result of testing a counterexample. */
export interface VerdictAnswer {
  /** null: the scenario expects nothing, or is too large to test */
  verdict: Verdict | null;
}

/** Answer the question. This replaces an earlier answer of the same voter. Repeat the vote on each new connection; it counts only once. */
export interface Vote {
  type: 'vote';
  /** its id */
  poll: string;
  /** random, and new for each poll; it outlasts a lost connection */
  voter: string;
  /** an option, a node id, or the ends of a link */
  answer: string[];
  /** grows with each change of the answer, so that a delayed vote replaces no later vote */
  serial?: number;
  /** if it is given, the server replies with `voted` */
  ref?: number | null;
}

/** Answers a `vote` that has a `ref`, even if the poll has ended. */
export interface Voted {
  type: 'voted';
  ref: number;
  /** of the poll. replaced: other polls have followed, and its answers are no longer known; lost: the session has had no poll since it was last loaded */
  state: 'open' | 'closed' | 'replaced' | 'lost';
  /** this voter's answer that counts; null: none does, or the poll was replaced or lost */
  answer: string[] | null;
}

/** A warning about a run. Its text has the titles of the forms instead of the names of fields. */
export interface WarningDetail {
  /** complete sentences for a reader; the wording may change in any version */
  text: string;
  /** the section of the set-up panel that can fix it; null: there is none */
  form: 'network' | 'protocol' | 'radio' | 'traffic' | null;
  /** the setting to change in `form`; null: no single setting */
  field: string | null;
  kind: 'removed-parameter' | 'after-the-end' | 'trace-times' | 'wildcards' | 'similar-channels' | 'positions' | 'ignored-data' | 'code' | 'protocol-check' | 'replaced-protocol' | 'small-table' | 'overflow' | 'neighbour-limit' | 'depth-limit' | 'reordering' | 'unreachable-nodes' | 'strict-threshold' | 'early-publications' | 'radio-range' | 'missing-links' | 'device-settings' | 'long-frames' | 'overload' | 'no-carrier-sense' | 'no-acks' | 'no-effect' | 'untraced' | 'duty-cycle' | 'sleep-overload' | 'briefly-on' | 'traffic-gap' | 'battery-current' | 'warm-up' | 'unknown-metric' | 'out-of-reach' | 'ignored-requests' | 'unfinished' | 'kept' | 'healing-not-final' | 'healing-overlaps';
  /** what it concerns, such as the table that has overflowed; may be empty */
  subject: string;
  /** identifies the warning within its run, while the numbers in its text change */
  key: string;
}

/** The wasted messages of a publication of which no copy is left. A message is wasted if its sender used an old entry, and neither it nor its later copies served a subscriber. */
export interface Waste {
  /** the publication's number */
  number: number;
  /** all its messages, without the radio's repetitions */
  sent: number;
  /** the sender and the receiver of each wasted message */
  route: number[][];
  /** the entry that the first of them used */
  begins: EntryName | null;
}

/** A remedy: a change to a refused or unsuitable scenario after which it starts. */
export interface WayOut {
  /** the text of a button, such as `Start with the ideal radio` */
  label: string;
  /** the top-level fields of the scenario to replace; null removes a field */
  change: Record<string, unknown>;
  /** a sentence for after the start, such as `It starts with the ideal radio.` */
  outcome: string;
}

/** Everything a viewer needs to start; replaces whatever it knew. */
export interface Welcome {
  type: 'welcome';
  /** the protocol version, 1 */
  v: number;
  /** the session's id */
  session: string;
  role: 'owner' | 'watcher';
  /** the engine version */
  engine: string;
  /** the written fields of the scenario, including all commands given so far */
  scenario: Record<string, unknown>;
  /** the values that Ringcast has chosen, by paths such as `workload.start_s` */
  automatic: Record<string, unknown>;
  /** the other omitted fields by their paths, except protocol parameters and fields of events */
  defaults: Record<string, unknown>;
  /** the events of `scenario` from this index on are the owner's commands */
  first_command: number;
  protocol: Protocol;
  /** whether frames occupy a shared medium */
  has_air_time: boolean;
  /** the radio's factor for times that assume hops of milliseconds */
  time_scale: number;
  /** the part of `time_scale` that is due to slow hops, and not to long periods */
  hop_scale: number;
  /** the ids of the workload's `publishers` and first `subscribers`; empty without a workload */
  workload_nodes: Record<string, string[]>;
  /** names of the node columns, in the order of their ids */
  columns: string[];
  /** names of the judged layers, bottom up: the order of `history` and of flag bits */
  layers: string[];
  /** the step and the timers of each of the `layers` */
  layer_steps?: LayerStep[];
  world: World;
  run: RunState;
  history: History;
  branches: Branches;
  /** the latest 200 publications, as `publication` messages; fewer if they have more than 200,000 subscribers in total */
  publications: Publication[];
  /** the digest recorded in the share link or sweep result that the session was created from, or null */
  expected_digest: string | null;
  /** what a viewer should know about this session */
  note: string | null;
  /** null: the link, if any, is about the whole run */
  moment: SharedMoment | null;
  /** if the server was killed while the simulation was running, the time at which the run was restored; otherwise null */
  set_back: number | null;
  /** the runs that are compared with this run */
  compared: ComparedInfo[];
  /** the poll that is shown */
  poll: Poll | null;
  /** the questions of the last five polls, except the question of the open poll */
  closed_questions: string[];
  /** in a testbed, the commands that its processes can carry out; otherwise null. A testbed refuses every message that pauses or replays */
  real_commands: string[] | null;
}

/** What became of a publication. */
export interface Why {
  id: string;
  /** the channel, or the content in words */
  channel: string;
  t: number;
  node: string;
  /** the virtual time up to which this is known */
  until: number;
  expected: number;
  /** how many other subscribers there were */
  out_of_reach: number;
  /** how many positions the ring had; null: there was none */
  ring: number | null;
  /** the nodes that were switched off at time `t` */
  failed_nodes: string[];
  /** the two ends of each link that was cut at time `t`, in at least one direction */
  failed_links: string[][];
  network: WhyNetwork;
  /** first the subscribers that missed it, then those still waiting, then the rest from slowest to fastest */
  rows: WhyRow[];
  /** in the order in which they ended */
  hops: WhyHop[];
  /** the publication's frames */
  air: Air | null;
  /** the publication's copies on the ring */
  intervals: Intervals | null;
  /** for the `subscriber` of the request, unless it has the publication */
  cause: WhyCause | null;
}

/** What a node believed, beside what was true. The truth is the value with which the replay succeeded. */
export interface WhyBelief {
  layer: string;
  /** its name in the protocol's code */
  variable: string;
  /** the variable in words */
  label: string;
  /** the node that the belief is about, if there is one */
  about: string | null;
  /** a short phrase, such as `b is at 1` */
  believed: string;
  /** a short phrase, such as `b belongs at 7` */
  truth: string;
  /** the variable, the belief and the truth, without repeated words */
  tiles: string[];
  /** on the ring; empty for other values */
  believed_positions: number[];
  true_positions: number[];
  /** when the node came to believe it; null: unknown */
  since: number | null;
  /** when the node stopped believing it; null: not yet */
  until: number | null;
}

/** Why one subscriber lacks the publication. Times are those of the run. */
export interface WhyCause {
  subscriber: string;
  /** says `because` only if the cause is confirmed */
  sentence: string;
  /** the other subscribers that the sentence names */
  also: string[];
  /** whether the subscriber receives it in a replay with the corrections */
  confirmed: boolean;
  /** how the cause was confirmed, or why it was not */
  note: string;
  /** the node that decided, or the last node that was seen to have it */
  node: string;
  /** the deciding moment */
  t: number;
  /** the ends of the link of the lost, misdirected or omitted copy */
  link: string[] | null;
  /** of the deciding node; null for a loss */
  belief: WhyBelief | null;
  /** in the order of time; at least one */
  steps: WhyStep[];
  /** the index of the step at the deciding moment */
  deciding_step: number;
  /** in the order of time; empty unless confirmed */
  corrections: WhyCorrection[];
}

/** A change to the run with which the publication gets further in a replay. */
export interface WhyCorrection {
  /** a lost or withheld message arrives, a node's state is corrected, or a command is left out or made earlier */
  kind: 'message' | 'state' | 'command';
  t: number;
  /** the sender of the message, or the node that was corrected */
  node: string;
  /** the node that got no copy from it; null: unknown */
  to: string | null;
  /** what went wrong, as a sentence */
  text: string;
  /** the values that were corrected */
  beliefs: WhyBelief[];
}

/** An entry of a node's routing table, as it was when the node handled the publication. */
export interface WhyEntry {
  node: string;
  /** when that was */
  t: number;
  /** the key with which to ask for the entry's origin */
  key: number;
  columns: string[];
  cells: string[];
  /** compared with what it should have been in the network of that moment */
  wrong: boolean;
}

/** A hop of the publication. */
export interface WhyHop {
  /** its name */
  message: string;
  sender: string;
  /** null: a broadcast that is still in flight */
  receiver: string | null;
  start: number;
  end: number | null;
  /** `delivered`, `duplicate`, `passed-on`, `ignored`, `on-its-way`, or the drop reason */
  outcome: string;
  /** the hop that caused it; null: none of those listed */
  parent: number | null;
  /** on the ring: where it left from, and where it went */
  positions: number[] | null;
  /** what decided this hop; null: that is not known */
  entry: WhyEntry | null;
  /** the line that sent it; null: routing forwarded it, or the file is not shown */
  rule: CodePlace | null;
}

/** The positions of the nodes and their links at the time of a publication. */
export interface WhyNetwork {
  ids: string[];
  x: number[];
  y: number[];
  /** two node indices for each link, including the failed links */
  links: number[];
  /** the indices of nodes that had been removed, or were added later */
  absent: number[];
}

/** A subscriber. `title` and `text` say why it lacks the publication, or why its route is unknown or uncertain. */
export interface WhyRow {
  node: string;
  state: 'on-its-way' | 'arrived' | 'kept' | 'missed';
  /** when it arrived, in seconds after publishing; null: it has not */
  t: number | null;
  /** the hops of its route, by index; for a missed subscriber, as far as the publication came */
  way: number[];
  /** the cause of a miss, as in the metric `missed_by`; else null */
  stopped_at: string | null;
  /** the kind of reason */
  kind: string;
  title: string;
  text: string;
  /** the other nodes that the reason is about */
  about: string[];
  /** the entry that decided it */
  entry: WhyEntry | null;
}

/** A moment on the way from a fault to a missed delivery. */
export interface WhyStep {
  kind: 'fault' | 'belief' | 'omitted' | 'misdirected' | 'lost' | 'observed' | 'learns';
  t: number;
  /** a few words, without a full stop */
  title: string;
  text: string;
  /** the nodes to mark; the first node acts */
  nodes: string[];
  /** the two ends of the link to mark, sender first */
  link: string[] | null;
}

/** The network, sent again with a new epoch when nodes or links are added or moved. */
export interface World {
  type: 'world';
  /** a number that identifies this `world` message. Each frame names the epoch that it belongs to */
  epoch: number;
  ids: string[];
  names: string[];
  /** drawing coordinates */
  x: number[];
  /** the y coordinate, which increases downwards as on a screen */
  y: number[];
  /** the heights in metres if links depend on a radio range, in which case a new node needs no `links`; otherwise null */
  z: number[] | null;
  /** the nominal range: the distance at which half of the frames arrive without shadowing, or else the network's `range_m`; null if distances alone do not decide the links, or if no distance is short enough */
  range_m: number | null;
  /** the indices of the mobile nodes, which `move-node` cannot move */
  mobile: number[];
  /** the node indices of the links, as a flat list: a0, b0, a1, b1 … */
  links: number[];
  /** how many measured links the run had at its start; only if the file has such links */
  direct_links?: DirectLinks | null;
  /** the indices of removed nodes. These nodes keep their indices, but are not drawn */
  removed: number[];
  /** index of the dedicated root, -1 for none */
  root: number;
  /** the channel names, by channel number. For content-based protocols, each entry describes the content of publications in words */
  channels: string[];
  /** sizes of the connected components of the document's network, largest first */
  components: number[];
  /** x, y, x, y: two corners of the area that nodes move in; empty: the nodes are static */
  corners: number[];
  /** the share of radio messages that get through, with two numbers for each link: forwards and backwards. 0 means unknown. The list is empty if no link has a known quality */
  quality: number[];
  /** the metres in one unit of x and y; null: the positions are only a drawing */
  unit_m: number | null;
  /** only if nodes or links have their own values */
  own?: OwnValues | null;
}

export type ClientMessage =
  | Hello
  | Play
  | Pause
  | Seek
  | Until
  | Speed
  | Step
  | Find
  | Breakpoints
  | Command
  | Fork
  | Undo
  | Redo
  | Switch
  | Rename
  | Delete
  | Compare
  | Select
  | Show
  | Preview
  | Point
  | Look
  | Follow
  | Lead
  | Ask
  | ReopenPoll
  | Vote
  | ClosePoll
  | Link
  | More
  | Ping;

export type ServerMessage =
  | Welcome
  | World
  | RunState
  | History
  | Document
  | Branches
  | Compared
  | AutomaticChanged
  | EventMessage
  | Publication
  | AirNews
  | IntervalNews
  | Routes
  | Deferred
  | Log
  | Inspect
  | RadioUse
  | Previewed
  | Done
  | ErrorMessage
  | Bye
  | Pointed
  | Looked
  | Linked
  | Led
  | Polled
  | Voted
  | Pieces
  | Pong;

export type Line =
  | SendLine
  | ReceiveLine
  | LossLine
  | DeliveryLine
  | LayerLine
  | PublicationLine
  | CompletionLine;

export const WIRE_VERSION = 1;
export const HEADER_BYTES = 32;
export const SECTION_HEADER_BYTES = 8;
export const FRAME = {
  FULL: 1,
  DELTA: 2,
} as const;
export const SECTION = {
  COLUMN_FULL: 1,
  COLUMN_CHANGES: 2,
  LINKS_FULL: 3,
  LINKS_CHANGES: 4,
  POSITIONS_FULL: 5,
  POSITIONS_CHANGES: 6,
  SENDS: 7,
  DROPS: 8,
  LEGITIMACY: 9,
  DELIVERIES: 10,
  PLACES: 11,
  RESCHEDULED: 12,
} as const;
export const CLOSE = {
  GOING_AWAY: 1001,
  UNSUPPORTED: 1003,
  TOO_BIG: 1009,
  MISTAKE: 1011,
  RESTARTING: 1012,
  FULL: 1013,
  NO_HELLO: 4000,
  VERSION: 4001,
  TOKEN: 4003,
  UNKNOWN_SESSION: 4004,
  TOO_SLOW: 4008,
  GARBAGE: 4010,
  ENDED: 4011,
} as const;
export const DROP_REASONS = ['loss', 'dead-link', 'dead-node', 'filtered', 'fading', 'collision', 'busy', 'command', 'too-long'] as const;
export const GOAL_SEEDS = 30;
export const ONE_SIDED_Z = 1.6448536269514722;
export const KEPT_AIRS = 4;
export const MIN_SPEED = 0.1;
export const MAX_SPEED = 100;
