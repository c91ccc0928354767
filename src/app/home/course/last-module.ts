import { useEffect } from 'react';
import { findModuleOfLevel } from '../../platform/progress/course-order.ts';
import type { Route } from '../../platform/routes/route.ts';
import { readSessionValue, writeSessionValue } from '../../platform/store/session-value.ts';

const KEY = 'last-module';

/** Remembers the module of the lab, introduction or check on screen, so that the library can open it. */
export function useRememberModule(route: Route): void {
  const labModuleId = 'levelId' in route ? findModuleOfLevel(route.levelId)?.id : undefined;
  const moduleId = route.screen === 'learn' ? route.moduleId : labModuleId;
  useEffect(() => {
    if (moduleId !== undefined) writeSessionValue(KEY, moduleId);
  }, [moduleId]);
}

/** Whether this is the module that the trainee last visited in this tab. */
export const isLastModule = (moduleId: string): boolean => readSessionValue(KEY) === moduleId;
