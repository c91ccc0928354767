import { moduleIndex } from 'virtual:learning-path';
import { useNextStep } from '../../shell/continue-link.tsx';
import { isLastModule } from './last-module.ts';
import { ModuleSection } from './module-section.tsx';
import type { CourseLevel } from './use-course-levels.ts';
import './floor-plan.css';

const HALF = Math.ceil(moduleIndex.length / 2);
/** The modules on each side of the aisle. */
const SIDES = [moduleIndex.slice(0, HALF), moduleIndex.slice(HALF)];

/** Draws the modules as rows of racks. During a search, it shows only the modules that contain a match. */
export function FloorPlan(props: {
  readonly levels: readonly CourseLevel[];
  readonly isFiltered: boolean;
  /** The module that the URL names. */
  readonly linkedId: string | undefined;
  readonly onArchiveChange: () => void;
}) {
  const { isFiltered, linkedId } = props;
  const current = useNextStep()?.module;
  return (
    <div className="course-floor">
      {(isFiltered ? [moduleIndex] : SIDES).map((modules) => (
        <div key={modules[0]?.id}>
          {modules.map((module) => {
            const levels = props.levels.filter((level) => level.module === module);
            if (levels.length === 0) return null;
            const isRelevant = linkedId
              ? module.id === linkedId
              : module === current || isLastModule(module.id);
            return (
              <ModuleSection
                // New search results open a module again, even if the trainee has folded it.
                key={[module.id, isFiltered && levels.map(({ id }) => id)].join()}
                module={module}
                levels={levels}
                isFiltered={isFiltered}
                isCurrent={module === current}
                isOpenByDefault={isFiltered || isRelevant}
                onArchiveChange={props.onArchiveChange}
              />
            );
          })}
        </div>
      ))}
    </div>
  );
}
