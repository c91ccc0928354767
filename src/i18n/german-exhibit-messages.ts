import clusterLog from './locales/de/cluster-log.json' with { type: 'json' };
import consolesPrompt from './locales/de/consoles-prompt.json' with { type: 'json' };
import consolesServices from './locales/de/consoles-services.json' with { type: 'json' };
import consolesWindows from './locales/de/consoles-windows.json' with { type: 'json' };
import promptDatabase from './locales/de/prompt-database.json' with { type: 'json' };
import promptNetwork from './locales/de/prompt-network.json' with { type: 'json' };
import promptSystem from './locales/de/prompt-system.json' with { type: 'json' };
import reasons from './locales/de/reasons.json' with { type: 'json' };
import values from './locales/de/values.json' with { type: 'json' };
import windowsEvents from './locales/de/windows-events.json' with { type: 'json' };
import type { MessageTree } from './resources.ts';

/** The German messages for command output, events and the cluster log, by namespace. */
export const germanExhibitMessages: Readonly<Record<string, MessageTree>> = {
  'cluster-log': clusterLog,
  'consoles-prompt': consolesPrompt,
  'consoles-services': consolesServices,
  'consoles-windows': consolesWindows,
  'prompt-database': promptDatabase,
  'prompt-network': promptNetwork,
  'prompt-system': promptSystem,
  reasons,
  values,
  'windows-events': windowsEvents,
};
