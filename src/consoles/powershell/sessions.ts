import { findNodeByName, isWindowsRunning } from '#domain/selectors';
import { deserializeSession, powerShell, serializeSession } from '#prompt';
import type { Session } from '#session';
import { type Files, keepFiles } from '../command-prompt/session-files.ts';
import { createTerminal, print, type TerminalState } from '../command-prompt/terminal.ts';
import { TerminalController } from '../command-prompt/terminal-controller.ts';

interface StoredWindow extends Pick<TerminalState, 'entries' | 'nextId' | 'history'> {
  /** From `serializeSession`. */
  readonly state: string;
  readonly wasRunning: boolean;
}

/** What a run's windows keep across a reload of their tab. */
interface StoredRun {
  readonly windows: Readonly<Record<string, StoredWindow>>;
  /** For an exercise, which has no save that could hold them. */
  readonly files: Files;
  readonly logLength: number;
}

interface Windows {
  readonly open: Map<string, TerminalController>;
  readonly stored: StoredRun['windows'];
}

const windowsBySession = new WeakMap<Session, Windows>();
/** The run whose windows were opened last. Only that one is stored. */
let latest: WeakRef<Session> | undefined;

const toKey = ({ level, seed }: Session): string => `powershell-windows:${level.id}:${seed}`;

function storeWindows(): void {
  const session = latest?.deref();
  if (session === undefined) return;
  const { open, stored } = getWindows(session);
  const windows = { ...stored };
  for (const [node, controller] of open) {
    const { terminal, waiting } = controller.get();
    const { entries, nextId, history, place } = terminal;
    if (history.length === 0) continue;
    const state = serializeSession(waiting?.run.place ?? place, session.frame().world);
    windows[node] = { entries, nextId, history, state, wasRunning: waiting !== null };
  }
  const run: StoredRun = { windows, files: session.workspace.get().files, logLength: session.log().length };
  try {
    sessionStorage.setItem(toKey(session), JSON.stringify(run));
  } catch {
    // If storage is blocked or full, the windows start empty after a reload.
  }
}

function takeStoredRun(session: Session): StoredRun | null {
  try {
    const run: StoredRun | null = JSON.parse(sessionStorage.getItem(toKey(session)) ?? 'null');
    sessionStorage.removeItem(toKey(session));
    // A shorter log belongs to a different run with the same seed.
    return run !== null && run.logLength <= session.log().length ? run : null;
  } catch {
    return null;
  }
}

function getWindows(session: Session): Windows {
  const existing = windowsBySession.get(session);
  if (existing !== undefined) return existing;
  const run = takeStoredRun(session);
  if (run !== null && session.workspace.get().files.length === 0) keepFiles(session, run.files);
  const windows = { open: new Map(), stored: run?.windows ?? {} };
  windowsBySession.set(session, windows);
  return windows;
}

function restoreTerminal(session: Session, node: string, stored: StoredWindow | undefined): TerminalState {
  if (stored === undefined) return createTerminal(node, powerShell);
  const { state, wasRunning, ...shown } = stored;
  const place = deserializeSession(state, session.frame().world);
  const terminal = { ...createTerminal(node, powerShell), ...shown, place };
  const note = { kind: 'text', key: 'powershell:window.interrupted', params: {}, tone: 'warning' } as const;
  return wasRunning ? print(terminal, [note]) : terminal;
}

/** Returns a server's PowerShell session. Its script keeps running while its screen is hidden, until Windows stops. */
export function getPowerShellSession(session: Session, node: string): TerminalController {
  const { open, stored } = getWindows(session);
  const existing = open.get(node);
  if (existing !== undefined) return existing;
  const controller = new TerminalController(session, restoreTerminal(session, node, stored[node]));
  open.set(node, controller);
  session.subscribe(({ world }) => {
    const computer = findNodeByName(world, node);
    const isRunning = computer !== undefined && isWindowsRunning(world, computer.id);
    if (!isRunning && controller.get().terminal.nextId > 1)
      controller.reset(createTerminal(node, powerShell));
  });
  controller.watch();
  latest = new WeakRef(session);
  addEventListener('pagehide', storeWindows);
  return controller;
}
