import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';

export const debriefSectionIds = ['lessons', 'actions', 'figures'] as const;

/** The failure test is separate, because it never opens automatically. */
export type DebriefSectionId = (typeof debriefSectionIds)[number] | 'failureTest';

/** A part of the debrief that opens on request. Its content is rendered only while it is open. */
export function DebriefSection(props: {
  readonly id: DebriefSectionId;
  readonly isOpen: boolean;
  readonly onToggle: (id: DebriefSectionId, isOpen: boolean) => void;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('debrief');
  const { id, isOpen } = props;
  return (
    <details
      id={`debrief-${id}`}
      open={isOpen}
      onToggle={(event) =>
        event.target === event.currentTarget && props.onToggle(id, event.currentTarget.open)
      }
    >
      <summary>{t(`section.${id}`)}</summary>
      {isOpen && <div className="debrief-section">{props.children}</div>}
    </details>
  );
}
