import { createFatalError } from '../messages.ts';
import { invalidPattern, type RegexNode, RegexParser } from './parser.ts';

/** A position in the program, which is set after the instructions that jump to it have been added. */
interface Label {
  at: number;
}

type Leaf = Extract<RegexNode, { kind: 'character' | 'anchor' | 'reference' }>;

/**
 * Registers hold positions in the text. Each group has two for its start and end, and each loop has one for the
 * start of its current pass.
 */
export type Instruction =
  | { readonly op: 'test'; readonly node: Leaf; readonly direction: number; readonly register: number }
  /** Continues at `first`, and at `second` if that fails. `loop` is the register of the enclosing loop. */
  | { readonly op: 'branch'; readonly first: Label; readonly second: Label; readonly loop: number }
  | { readonly op: 'jump'; readonly to: Label }
  | { readonly op: 'mark'; readonly register: number }
  /** Captures the text between the mark and the current position. */
  | { readonly op: 'capture'; readonly register: number; readonly mark: number }
  | { readonly op: 'exitIfEmpty'; readonly register: number; readonly to: Label }
  /** Runs the following instructions up to their `accept`, and never backtracks into them. */
  | { readonly op: 'atomic'; readonly mode: string; readonly to: Label }
  | { readonly op: 'accept' };

export interface Group {
  readonly name: string;
  readonly number: number;
}

export interface Regex {
  readonly program: readonly Instruction[];
  /** In the order of their numbers, starting with the whole match. */
  readonly groups: readonly Group[];
  readonly registers: number;
  readonly hasReferences: boolean;
}

/** Counted repetitions are written out, so a short pattern can need many instructions. */
const MAX_NODES = 50_000;

/** .NET gives the named groups the lowest numbers that the other groups leave free. */
function numberGroups(names: ReadonlySet<string>): readonly Group[] {
  let next = 0;
  const takeFree = (): number => (names.has(String(++next)) ? takeFree() : next);
  return ['0', ...names]
    .map((name) => ({ name, number: /^\d/.test(name) ? Number(name) : takeFree() }))
    .toSorted((a, b) => a.number - b.number);
}

/** Returns the index of the group with this name or number, or -1. */
export const findGroup = (groups: readonly Group[], typed: string): number =>
  groups.findIndex(({ name, number }) => (/^\d+$/.test(typed) ? number === Number(typed) : name === typed));

/** A lookbehind matches backward, in the direction -1. */
interface Place {
  readonly direction: number;
  readonly loop: number;
}

class Compiler implements Regex {
  readonly program: Instruction[] = [];
  readonly groups: readonly Group[];
  registers: number;
  hasReferences = false;
  private readonly pattern: string;
  private nodes = 0;

  constructor(pattern: string, isCaseSensitive: boolean) {
    const parser = new RegexParser(pattern, isCaseSensitive);
    const body = parser.parse();
    this.pattern = pattern;
    this.groups = numberGroups(parser.names);
    this.registers = 2 * this.groups.length;
    this.add({ kind: 'capture', name: '0', body }, { direction: 1, loop: -1 });
    this.program.push({ op: 'accept' });
  }

  private findRegister(name: string): number {
    const index = findGroup(this.groups, name);
    if (index < 0) throw invalidPattern(this.pattern);
    return 2 * index;
  }

  private add(node: RegexNode, place: Place): void {
    if (++this.nodes > MAX_NODES) throw createFatalError('tooLarge');
    const { direction } = place;
    const end = { at: 0 };
    switch (node.kind) {
      case 'sequence':
        for (const item of direction < 0 ? node.items.toReversed() : node.items) this.add(item, place);
        break;
      case 'choice':
        this.addChoice(node.items, place, end);
        break;
      case 'repeat':
        this.addRepeat(node, place, end);
        break;
      case 'capture': {
        const mark = this.registers++;
        this.program.push({ op: 'mark', register: mark });
        this.add(node.body, place);
        this.program.push({ op: 'capture', register: this.findRegister(node.name), mark });
        break;
      }
      case 'atomic': {
        const { mode, body } = node;
        this.program.push({ op: 'atomic', mode, to: end });
        this.add(body, { direction: mode === '>' ? direction : mode.startsWith('<') ? -1 : 1, loop: -1 });
        this.program.push({ op: 'accept' });
        break;
      }
      default: {
        const register = node.kind === 'reference' ? this.findRegister(node.name) : -1;
        this.hasReferences ||= register >= 0;
        this.program.push({ op: 'test', node, direction, register });
      }
    }
    end.at = this.program.length;
  }

  private addChoice(items: readonly RegexNode[], place: Place, end: Label): void {
    for (const [index, item] of items.entries()) {
      const [first, second] = [{ at: this.program.length + 1 }, { at: 0 }];
      const isLast = index === items.length - 1;
      if (!isLast) this.program.push({ op: 'branch', first, second, loop: place.loop });
      this.add(item, place);
      if (!isLast) this.program.push({ op: 'jump', to: end });
      second.at = this.program.length;
    }
  }

  /** Once a loop has reached its minimum, a pass that matches nothing ends it. */
  private addRepeat(node: Extract<RegexNode, { kind: 'repeat' }>, place: Place, end: Label): void {
    const { body, min, max, isLazy } = node;
    const register = this.registers++;
    const addBranch = (at: number) => {
      const [first, second] = isLazy ? [end, { at }] : [{ at }, end];
      this.program.push({ op: 'branch', first, second, loop: place.loop });
    };
    let start = 0;
    for (let pass = 1; pass <= (max === Infinity ? Math.max(min, 1) : max); pass += 1) {
      if (pass > min) addBranch(this.program.length + 1);
      start = this.program.length;
      const canEnd = pass >= min && body.kind !== 'character';
      if (canEnd) this.program.push({ op: 'mark', register });
      this.add(body, canEnd ? { ...place, loop: register } : place);
      if (canEnd) this.program.push({ op: 'exitIfEmpty', register, to: end });
    }
    if (max === Infinity) addBranch(start);
  }
}

export const compileRegex = (pattern: string, isCaseSensitive: boolean): Regex =>
  new Compiler(pattern, isCaseSensitive);
