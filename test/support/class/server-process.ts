import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { compiledProgram } from './compiled-program.ts';

/** A class server in its own process, which can be killed and restarted on the same data. */
export class ServerProcess {
  readonly url: string;
  /** The server prints the password only when it first opens a database. */
  password = '';
  /** Everything that the server has written to standard error. */
  log = '';
  private child: ChildProcess | null = null;
  private readonly args: readonly string[];
  private readonly program: readonly string[] | undefined;

  /** @param program the Node arguments that run a program other than the current sources */
  constructor(port: number, args: readonly string[], program?: readonly string[]) {
    this.program = program;
    this.url = `http://127.0.0.1:${port}`;
    this.args = ['--host', '127.0.0.1', '--port', String(port), '--no-open', ...args];
  }

  /** Undefined once the process has exited. */
  get pid(): number | undefined {
    return this.child?.pid;
  }

  async start(): Promise<void> {
    const program = this.program ?? [await compiledProgram()];
    const child = spawn(process.execPath, [...program, 'class', ...this.args], {
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.child = child;
    child.once('exit', () => {
      if (this.child === child) this.child = null;
    });
    child.stderr.on('data', (chunk) => {
      this.log += String(chunk);
    });
    let output = '';
    await new Promise<void>((resolve, reject) => {
      child.stdout.on('data', (chunk) => {
        output += String(chunk);
        if (output.includes('Ctrl+C')) resolve();
      });
      child.once('close', (code) =>
        reject(new Error(`The server exited with code ${code}: ${output}${this.log}`)),
      );
    });
    this.password = /password (\w+)/.exec(output)?.[1] ?? this.password;
  }

  /** Returns the exit code. The default signal simulates a power failure. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<number | null> {
    const { child } = this;
    if (child === null) return null;
    const exited = once(child, 'exit');
    child.kill(signal);
    const [code] = await exited;
    return code;
  }
}
