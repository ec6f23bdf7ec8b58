/** Lets the pictures of routing entries, whose code is loaded later, put their news into the story line. */
import type { Scene, Story } from './scene'

class RouteNews {
  retell = $state.raw<((story: Story, scene: Scene) => Story) | null>(null)
}

export const routeNews = new RouteNews()
