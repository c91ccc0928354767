import { createContext, use, useEffect } from 'react';
import type { ConsoleId } from '#levels';
import type { ClusterObject } from '../cluster-administrator/model/cluster-object.ts';

/** A context-sensitive help topic. For an event, `id` consists of the source and the event ID. */
export type HelpTopicRef =
  | { readonly kind: 'console'; readonly id: ConsoleId }
  | { readonly kind: 'clusterObject'; readonly id: ClusterObject['kind'] }
  | { readonly kind: 'databaseTask'; readonly id: 'manageStores' | 'backUp' | 'restore' | 'recoverMail' }
  | { readonly kind: 'event'; readonly id: string };

/** Provides the callback that opens help. It is undefined when help is unavailable, as in an exam. */
export const OpenHelpContext = createContext<((topic: HelpTopicRef) => void) | undefined>(undefined);

/** The current help topic of each console on a desktop, if it is more specific than the console's own. */
export const ActiveHelpTopicsContext = createContext<Map<ConsoleId, HelpTopicRef> | null>(null);

/** Sets the topic that F1 opens in a console while the calling component is mounted. */
export function useRegisterHelpTopic(id: ConsoleId, topic: HelpTopicRef): void {
  const topics = use(ActiveHelpTopicsContext);
  useEffect(() => {
    topics?.set(id, topic);
    return () => {
      // A tab page can unmount after the next one has registered its topic.
      if (topics?.get(id) === topic) topics.delete(id);
    };
  }, [topics, id, topic]);
}
