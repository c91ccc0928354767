import type { CommandOf, CommandType, World } from '#domain';

/** A line or a part of one. Null if the shell or the program cannot express it. */
export type Line = string | null;

/** The lines of a command, in order. `false` stands for a line that is not needed. */
export type Lines = readonly (Line | false)[];

export type LineTable<Context = undefined> = {
  readonly [T in CommandType]?: (command: CommandOf<T>, world: World, context: Context) => Lines;
};

/** The result for values that no command line can express. */
export const NO_LINES: Lines = [null];

type Argument = string | number | null | undefined | readonly (string | null)[];

/** A template tag that quotes each argument, and separates the items of a list with commas. */
export type Tag = (parts: TemplateStringsArray, ...values: readonly Argument[]) => Line;

/** Joins the parts that are needed. The result is null if any of them is. */
export const join = (parts: Lines, separator = ' '): Line =>
  parts.includes(null) ? null : parts.filter((part) => part !== false).join(separator);

export const createTag =
  (quote: (text: string) => Line): Tag =>
  (parts, ...values) => {
    const format = (value: Argument): Line => {
      if (value === null || value === undefined) return null;
      if (typeof value === 'object') return join(value.map(format), ',');
      return typeof value === 'number' ? String(value) : quote(value);
    };
    return join(
      parts.flatMap((part, index) => (index === 0 ? [part] : [format(values[index - 1]), part])),
      '',
    );
  };
