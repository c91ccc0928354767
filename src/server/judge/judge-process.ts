import { type ChildProcess, fork } from 'node:child_process';
import type { Question } from './questions.ts';

/** The verifier process is healthy, but the engine threw while replaying this particular run. */
export class ReplayError extends Error {}

interface Waiting {
  readonly done: (value: never) => void;
  readonly failed: (error: Error) => void;
}

/**
 * Runs the verifier in a child process, so that replays do not delay instructor commands or log uploads. If
 * the process exits, pending requests fail, and the next request starts a new process with no cached state.
 */
export class JudgeProcess {
  private readonly file: string;
  private child: ChildProcess | null = null;
  private readonly waiting = new Map<number, Waiting>();
  private last = 0;
  /** Increases whenever the process exits, which discards its levels and runs. */
  generation = 0;

  /** @param file the path of the worker module, which differs in the installed package */
  constructor(file: string) {
    this.file = file;
  }

  ask<T>(question: Question): Promise<T> {
    const child = this.child ?? this.begin();
    this.last += 1;
    const id = this.last;
    return new Promise<T>((done, failed) => {
      this.waiting.set(id, { done, failed });
      child.send({ id, question }, (error) => {
        if (error !== null) this.end(child, error);
      });
    });
  }

  async close(): Promise<void> {
    this.child?.kill('SIGKILL');
  }

  private begin(): ChildProcess {
    // By default, V8 lets the heap grow to four times its live size before it collects garbage.
    const child = fork(this.file, { execArgv: [...process.execArgv, '--heap-growing-percent=50'] });
    this.child = child;
    child.on('message', (message) => {
      const { id, value, problem } = message as { id: number; value?: never; problem?: string };
      const asked = this.waiting.get(id);
      this.waiting.delete(id);
      if (problem === undefined) asked?.done(value as never);
      else asked?.failed(new ReplayError(problem));
    });
    child.once('exit', () => this.end(child, new Error('The verifier process exited')));
    child.once('error', (error) => this.end(child, error));
    return child;
  }

  private end(child: ChildProcess, error: Error): void {
    if (child !== this.child) return;
    this.generation += 1;
    this.child = null;
    const asked = [...this.waiting.values()];
    this.waiting.clear();
    for (const { failed } of asked) failed(error);
  }
}
