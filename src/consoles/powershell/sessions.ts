import { findNodeByName, isWindowsRunning } from '#domain/selectors';
import { powerShell, type ShellState } from '#prompt';
import type { Session } from '#session';
import { createTerminal, print, type TerminalState } from '../command-prompt/terminal.ts';
import { currentShellState, TerminalController } from '../command-prompt/terminal-controller.ts';

/** What a window keeps across a reload of its tab. */
interface StoredWindow extends Pick<TerminalState, 'entries' | 'nextId' | 'history'> {
  readonly files: ShellState['files'];
  readonly logLength: number;
}

const controllers = new WeakMap<Session, Map<string, TerminalController>>();
/** The run whose windows were opened last. Only that one is stored. */
let latest: WeakRef<Session> | undefined;

const toKey = ({ level, seed }: Session, node: string): string => `powershell:${level.id}:${seed}:${node}`;

function storeWindows(): void {
  const session = latest?.deref();
  if (session === undefined) return;
  for (const [node, controller] of controllers.get(session) ?? []) {
    const { entries, nextId, history, place } = controller.get().terminal;
    const { files } = currentShellState(session, place);
    const stored: StoredWindow = { entries, nextId, history, files, logLength: session.log().length };
    try {
      if (history.length > 0) sessionStorage.setItem(toKey(session, node), JSON.stringify(stored));
    } catch {
      // If storage is blocked or full, the window starts empty after a reload.
    }
  }
}

function restoreTerminal(session: Session, node: string): TerminalState {
  const terminal = createTerminal(node, powerShell);
  try {
    const stored: StoredWindow | null = JSON.parse(sessionStorage.getItem(toKey(session, node)) ?? 'null');
    sessionStorage.removeItem(toKey(session, node));
    // A shorter log belongs to a different run with the same seed.
    if (stored === null || stored.logLength > session.log().length) return terminal;
    const { entries, nextId, history, files } = stored;
    const place = { ...terminal.place, files: currentShellState(session, terminal.place).files ?? files };
    const note = { kind: 'text', key: 'powershell:window.restored', params: {}, tone: 'warning' } as const;
    return print({ ...terminal, entries, nextId, history, place }, [note]);
  } catch {
    return terminal;
  }
}

/** Returns a server's PowerShell session. Its script keeps running while its screen is hidden, until Windows stops. */
export function getPowerShellSession(session: Session, node: string): TerminalController {
  const byNode = controllers.get(session) ?? new Map<string, TerminalController>();
  const existing = byNode.get(node);
  if (existing !== undefined) return existing;
  const controller = new TerminalController(session, restoreTerminal(session, node));
  controllers.set(session, byNode.set(node, controller));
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
