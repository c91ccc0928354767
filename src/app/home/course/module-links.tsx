import type { ModuleIndexEntry } from 'virtual:learning-path';
import { useTranslation } from 'react-i18next';
import { PlainButton } from '../../shell/controls/button.tsx';
import { localize } from '../../shell/module-title.ts';
import { CUSTOM_LEVELS_HEADING_ID } from './custom-levels-section.tsx';
import { CompletionCount, moduleHeadingId, useModuleSteps } from './module-section.tsx';

/** Links to the modules and to the custom levels. */
export function ModuleLinks({ modules }: { readonly modules: readonly ModuleIndexEntry[] }) {
  const { t } = useTranslation('app');
  return (
    <nav className="course-contents" aria-label={t('course.contents')}>
      <ul>
        {modules.map((module) => (
          <ModuleLink key={module.id} module={module} />
        ))}
        <li>
          <PlainButton onPress={() => scrollToHeading(CUSTOM_LEVELS_HEADING_ID)}>
            {t('own.title')}
          </PlainButton>
        </li>
      </ul>
    </nav>
  );
}

/** Draws a module as a row of racks that light up as its steps are completed. */
function ModuleLink({ module }: { readonly module: ModuleIndexEntry }) {
  const steps = useModuleSteps(module);
  return (
    <li>
      <PlainButton onPress={() => scrollToHeading(moduleHeadingId(module.id))}>
        <span>
          {module.number}. {localize(module.title)}
        </span>
        <span className="course-racks" aria-hidden="true">
          {steps.map(({ id, isCompleted }) => (
            <span key={id} data-state={isCompleted ? 'mastered' : 'open'} />
          ))}
        </span>
        <span className="u-hidden">
          <CompletionCount module={module} />
        </span>
      </PlainButton>
    </li>
  );
}

/** Scrolls to a heading. Anchor links cannot be used because the URL fragment holds the route. */
function scrollToHeading(headingId: string): void {
  const heading = document.getElementById(headingId);
  heading?.scrollIntoView({ block: 'start' });
  heading?.focus({ preventScroll: true });
}
