import { type ChildProcess, fork } from 'node:child_process';
import { constants, setPriority } from 'node:os';
import type { VerifierRequest } from './verifier-requests.ts';

/** The verifier process is healthy, but the engine threw while replaying this particular run. */
export class ReplayError extends Error {}

interface PendingRequest {
  readonly done: (value: never) => void;
  readonly failed: (error: Error) => void;
}

function lowerPriority({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined) setPriority(pid, constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // A service manager can forbid the change. The process then works at normal priority.
  }
}

/**
 * Runs the verifier in a child process, so that replays do not delay instructor commands or log uploads. If
 * the process exits, pending requests fail, and the next request starts a new process with no cached state.
 */
export class VerifierProcess {
  private readonly file: string;
  private readonly isLowPriority: boolean;
  private child: ChildProcess | null = null;
  private readonly waiting = new Map<number, PendingRequest>();
  private lastId = 0;
  /** Increases whenever the process exits, which discards its levels and runs. */
  generation = 0;

  /** @param file the path of the worker module, which differs in the installed package */
  constructor(file: string, isLowPriority = false) {
    this.file = file;
    this.isLowPriority = isLowPriority;
  }

  /** Returns a second process for long tasks, which yields the processor to this one and to the server. */
  createBackgroundProcess(): VerifierProcess {
    return new VerifierProcess(this.file, true);
  }

  request<T>(request: VerifierRequest): Promise<T> {
    const child = this.child ?? this.start();
    this.lastId += 1;
    const id = this.lastId;
    return new Promise<T>((done, failed) => {
      this.waiting.set(id, { done, failed });
      child.send({ id, question: request }, (error) => {
        if (error !== null) this.handleExit(child, error);
      });
    });
  }

  async close(): Promise<void> {
    this.child?.kill('SIGKILL');
  }

  private start(): ChildProcess {
    // By default, V8 lets the heap grow to four times its live size before it collects garbage.
    const child = fork(this.file, { execArgv: [...process.execArgv, '--heap-growing-percent=50'] });
    this.child = child;
    if (this.isLowPriority) lowerPriority(child);
    child.on('message', (message) => {
      const { id, value, problem } = message as { id: number; value?: never; problem?: string };
      const pending = this.waiting.get(id);
      this.waiting.delete(id);
      if (problem === undefined) pending?.done(value as never);
      else pending?.failed(new ReplayError(problem));
    });
    child.once('exit', () => this.handleExit(child, new Error('The verifier process exited')));
    child.once('error', (error) => this.handleExit(child, error));
    return child;
  }

  private handleExit(child: ChildProcess, error: Error): void {
    if (child !== this.child) return;
    this.generation += 1;
    this.child = null;
    const pending = [...this.waiting.values()];
    this.waiting.clear();
    for (const { failed } of pending) failed(error);
  }
}
