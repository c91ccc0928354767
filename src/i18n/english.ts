import { germanExhibitMessages } from './german-exhibit-messages.ts';
import type { TranslatedLanguageId } from './languages.ts';
import clusterLog from './locales/en/cluster-log.json' with { type: 'json' };
import commands from './locales/en/commands.json' with { type: 'json' };
import consolesPrompt from './locales/en/consoles-prompt.json' with { type: 'json' };
import consolesServices from './locales/en/consoles-services.json' with { type: 'json' };
import consolesWindows from './locales/en/consoles-windows.json' with { type: 'json' };
import debrief from './locales/en/debrief.json' with { type: 'json' };
import eventReference from './locales/en/event-reference.json' with { type: 'json' };
import events from './locales/en/events.json' with { type: 'json' };
import incident from './locales/en/incident.json' with { type: 'json' };
import levelsSchema from './locales/en/levels-schema.json' with { type: 'json' };
import promptDatabase from './locales/en/prompt-database.json' with { type: 'json' };
import promptNetwork from './locales/en/prompt-network.json' with { type: 'json' };
import promptSystem from './locales/en/prompt-system.json' with { type: 'json' };
import reasons from './locales/en/reasons.json' with { type: 'json' };
import values from './locales/en/values.json' with { type: 'json' };
import windowsEvents from './locales/en/windows-events.json' with { type: 'json' };
import type { MessageTree } from './resources.ts';
import type { Translate } from './translate.ts';

const namespaces: Readonly<Record<string, MessageTree>> = {
  'cluster-log': clusterLog,
  commands,
  debrief,
  'event-reference': eventReference,
  events,
  incident,
  values,
  'levels-schema': levelsSchema,
  reasons,
  'prompt-database': promptDatabase,
  'prompt-network': promptNetwork,
  'prompt-system': promptSystem,
  'consoles-services': consolesServices,
  'consoles-prompt': consolesPrompt,
  'consoles-windows': consolesWindows,
  'windows-events': windowsEvents,
};

const createTranslator =
  (messages: Readonly<Record<string, MessageTree>>): Translate =>
  (key, params) => {
    const [namespace = '', path = ''] = key.split(':');
    let node: string | MessageTree | undefined = messages[namespace];
    for (const step of path.split('.')) node = typeof node === 'object' ? node[step] : undefined;
    if (typeof node !== 'string') return key;
    return node.replaceAll(/\{\{(\w+)\}\}/g, (whole, name: string) => String(params[name] ?? whole));
  };

/**
 * An English-only `translate` for the command line. It reads the locale files directly and needs no bundler.
 */
export const translateEnglish: Translate = createTranslator(namespaces);

/** The translators that render text exhibits outside the browser, by language. */
export const exhibitTranslators: Readonly<Record<string, Translate>> = {
  en: translateEnglish,
  de: createTranslator(germanExhibitMessages),
} satisfies Record<TranslatedLanguageId, Translate>;
