/** Starts, restarts and stops the real server, each on a port and in a data folder of its own. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { LAN_HOST } from './browser.ts'

const ROOT = resolve(import.meta.dirname, '..')
const PYTHON = '.venv/bin/python'
// These limits only end a server that hangs. A busy machine is slow, not broken.
const START_MS = 180_000
const STOP_MS = 60_000

/** The timeout of a fixture that starts and stops a server. The server's limits end earlier, and report its log. */
export const SERVER_MS = START_MS + STOP_MS + 30_000

/** The id of a sweep that version 2.0.1 finished. It can be viewed without Spark. */
export const RELEASED_SWEEP = '5220bb464c5ff1a1'

/** A `ringcast serve` process with its own port and temporary data folder. */
export class Server {
  /** Everything that the server has printed, including before restarts. */
  log = ''
  /** Describes an unexpected exit of the server, and is empty otherwise. */
  died = ''
  /** Further arguments of `ringcast serve`, from its next start on. */
  flags: string[] = []
  /** Further environment variables, from its next start on. */
  moreSettings: Record<string, string> = {}
  /** The checkout whose server runs, from its next start on. */
  root = ROOT
  private child: ChildProcess | undefined

  readonly port: number
  readonly data: string
  private readonly settings: Record<string, string>

  private constructor(port: number, data: string, settings: Record<string, string>) {
    this.port = port
    this.data = data
    this.settings = settings
  }

  /** Creates a server that does not start until `up()` is called; `settings` are environment variables. */
  static async create(settings: Record<string, string> = {}): Promise<Server> {
    return new Server(await freePort(), await mkdtemp(join(tmpdir(), 'ringcast-e2e-')), settings)
  }

  /** Creates a server, starts it, and waits until it answers. */
  static async start(settings: Record<string, string> = {}): Promise<Server> {
    const server = await Server.create(settings)
    await server.up()
    return server
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}`
  }

  /** Its address as another computer would see it: no secure context, and not this machine by its name. */
  get lanUrl(): string {
    return `http://${LAN_HOST}:${this.port}`
  }

  /** Puts `RELEASED_SWEEP` into the server's data folder. Call it before the server starts. */
  addReleasedSweep(): Promise<void> {
    return cp(join(ROOT, 'tests/released/2.0.1/data/sweeps'), join(this.data, 'sweeps'), { recursive: true })
  }

  /** Starts the server, and waits until it answers. */
  async up(): Promise<void> {
    const child = spawn(
      join(this.root, PYTHON),
      ['-m', 'ringcast', 'serve', '--host', '127.0.0.1', '--port', `${this.port}`, ...this.flags],
      {
        cwd: this.root,
        env: {
          ...process.env,
          PYTHONUNBUFFERED: '1',
          RINGCAST_DATA: this.data,
          RINGCAST_HOSTS: LAN_HOST,
          ...this.settings,
          ...this.moreSettings,
        },
        stdio: ['ignore', 'pipe', 'pipe'],
      },
    )
    this.child = child
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (text: string) => (this.log += text))
    }
    child.once('exit', (code, signal) => {
      if (this.child === child) this.died = `the server ended by itself (${signal ?? `exit code ${code}`})`
    })
    const deadline = AbortSignal.timeout(START_MS)
    while (!(await this.answers(deadline))) {
      if (child.exitCode !== null || child.signalCode !== null) throw this.failure('ended before it answered')
      if (deadline.aborted) {
        await this.down()
        throw this.failure(`did not answer within ${START_MS / 1000} s`)
      }
      await pause(50)
    }
  }

  /** Stops the server as Ctrl-C would, and keeps its data. */
  async down(): Promise<void> {
    const child = this.child
    this.child = undefined
    if (!child || child.exitCode !== null || child.signalCode !== null) return
    const ended = once(child, 'exit')
    const stubborn = setTimeout(() => child.kill('SIGKILL'), STOP_MS)
    child.kill('SIGINT')
    await ended
    clearTimeout(stubborn)
    if (child.signalCode === 'SIGKILL') throw this.failure(`did not stop within ${STOP_MS / 1000} s`)
  }

  /** Kills the server with SIGKILL. */
  async kill(): Promise<void> {
    const child = this.child
    this.child = undefined
    if (!child) return
    const ended = once(child, 'exit')
    child.kill('SIGKILL')
    await ended
  }

  /** Suspends the server and the processes that it has started while `action` runs, as a laptop's sleep does. */
  async whileSuspended(action: () => Promise<void>): Promise<void> {
    const pid = this.child?.pid
    if (pid === undefined) throw this.failure('is not running')
    const program = `import psutil; print([p.pid for p in psutil.Process(${pid}).children(recursive=True)])`
    const pids = [
      pid,
      ...(JSON.parse(execFileSync(join(ROOT, PYTHON), ['-c', program], { encoding: 'utf8' })) as number[]),
    ]
    try {
      for (const each of pids) process.kill(each, 'SIGSTOP')
      await action()
    } finally {
      for (const each of pids) process.kill(each, 'SIGCONT')
    }
  }

  /** Stops the server, and starts it again with the same port and data. */
  async restart(): Promise<void> {
    await this.down()
    await this.up()
  }

  /** Sends a request of the operator. */
  private async work(path = '', method = 'GET'): Promise<Response> {
    const key = (await readFile(join(this.data, 'server.lock'), 'utf8')).split(' ')[1]
    return fetch(`${this.url}/api/work${path}`, { method, headers: { Authorization: `Bearer ${key}` } })
  }

  /** Returns the ids of the sessions in memory, and of the sweeps that have not ended. */
  async sessions(): Promise<string[]> {
    const listed = await this.work()
    if (!listed.ok) throw this.failure(`answered ${listed.status} when asked for its sessions`)
    const work = (await listed.json()) as { id: string; has_ended: boolean }[]
    return work.filter(({ has_ended }) => !has_ended).map(({ id }) => id)
  }

  /** End and delete all sessions, as the operator can, so that the next test finds the server empty. */
  async endSessions(): Promise<void> {
    for (const id of await this.sessions()) await (await this.work(`/${id}`, 'DELETE')).text()
  }

  /** Stops the server, and deletes its data folder. */
  async dispose(): Promise<void> {
    await this.down()
    await rm(this.data, { recursive: true, force: true })
  }

  /** Returns whether the server's health check succeeds before the deadline. */
  private async answers(deadline: AbortSignal): Promise<boolean> {
    try {
      const response = await fetch(`${this.url}/api/health`, { signal: deadline })
      return response.ok
    } catch {
      return false
    }
  }

  private failure(what: string): Error {
    return new Error(`The server ${what}. It printed:\n${this.log.slice(-4000) || '(nothing)'}`)
  }
}

export async function freePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1')
  await once(probe, 'listening')
  const { port } = probe.address() as AddressInfo
  probe.close()
  await once(probe, 'close')
  return port
}
