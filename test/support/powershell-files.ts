import { expect } from 'vitest';
import { powerShell } from '#prompt';
import type { Session } from '#session';
import { createTerminal } from '../../src/consoles/command-prompt/terminal.ts';
import { TerminalController } from '../../src/consoles/command-prompt/terminal-controller.ts';

export const openPowerShell = (session: Session, node = 'NODE1'): TerminalController =>
  new TerminalController(session, createTerminal(node, powerShell));

/** Saves a file, as the editor in a PowerShell window does. */
export function typeScript(session: Session, path: string, text: string): void {
  expect(openPowerShell(session).saveFile(path, text)).toBe(true);
}

/** Returns the text that the editor in a new PowerShell window shows for a file. */
export function readScript(session: Session, path: string): string | undefined {
  const control = openPowerShell(session);
  control.enter([`notepad ${path}`]);
  return control.get().terminal.place.editing?.text;
}
