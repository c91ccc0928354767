import apiReference from './sources/api-reference.json' with { type: 'json' };
import databases from './sources/databases.json' with { type: 'json' };
import knowledgeBase from './sources/knowledge-base.json' with { type: 'json' };
import networkingAndSoftware from './sources/networking-and-software.json' with { type: 'json' };
import other from './sources/other.json' with { type: 'json' };
import technet from './sources/technet.json' with { type: 'json' };

/** A published document that a fact cites. Details that were not recorded are omitted. */
interface PublicSource {
  readonly publisher?: string;
  /** The title or a short description of the document. */
  readonly title?: string;
  /** An article number, address or site name. */
  readonly location?: string;
}

export const publicSources: Readonly<Record<string, PublicSource>> = {
  ...apiReference,
  ...databases,
  ...knowledgeBase,
  ...networkingAndSoftware,
  ...other,
  ...technet,
};

export function formatSourceCitation(key: string): string {
  const { publisher, title, location = 'location not recorded' } = publicSources[key] ?? {};
  return [publisher, title ?? 'title not recorded', location].filter(Boolean).join('; ');
}

/** Formats a citation for trainees, without mentioning the details that were not recorded. */
export function formatShortCitation(key: string): string {
  const { publisher, title, location } = publicSources[key] ?? {};
  return [publisher, title, location].filter(Boolean).join('; ');
}
