// PowerShell ignores the case of names, and accepts many of them in shortened form.
import { sameName } from '#domain/selectors';

export const hasPrefix = (name: string, prefix: string): boolean =>
  sameName(name.slice(0, prefix.length), prefix);

export const findByName = <T>(table: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.entries(table).find(([key]) => key.toLowerCase() === name.toLowerCase())?.[1];
