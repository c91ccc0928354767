import type { LeafPath, Resources } from '#i18n/resources';

/** A key in the `prompt-database` namespace. */
export type DatabaseMessageName = LeafPath<Resources['prompt-database']>;
/** A key in the `prompt-network` namespace. */
export type NetworkMessageName = LeafPath<Resources['prompt-network']>;
/** A key in the `prompt-system` namespace. */
export type SystemMessageName = LeafPath<Resources['prompt-system']>;
/** The `powershell` namespace, which loads only for current servers. */
export type PowerShellMessages = Resources['powershell'];

/** The key of a message that a simulated program can print, including text that it shares with the consoles. */
export type PromptMessageKey =
  | LeafPath<Resources['consoles-prompt']['line']>
  | `prompt-database:${DatabaseMessageName}`
  | `prompt-network:${NetworkMessageName}`
  | `prompt-system:${SystemMessageName}`
  | `powershell:${LeafPath<PowerShellMessages>}`
  | `windows-events:validation.${keyof Resources['windows-events']['validation']}`
  | `reasons:resourceFailure.${keyof Resources['reasons']['resourceFailure']}`
  | `consoles-services:${LeafPath<Resources['consoles-services']>}`
  | `values:userRight.${LeafPath<Resources['values']['userRight']>}`;

/** A message key with its namespace. A key without one belongs to `line` in `consoles-prompt`. */
export function toTranslationKey(key: PromptMessageKey): string {
  return key.includes(':') ? key : `consoles-prompt:line.${key}`;
}
