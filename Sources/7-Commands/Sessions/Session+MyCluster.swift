import ClusterSim
import CommandSupport
import Dashboard
import Products
import ScenarioFiles

// The "my cluster" feature, in which users describe their own cluster and test it against failures.
extension Session {
  func showMyClusterForm() {
    state.own.updatePreview()
    state.overlays = [Overlay(.userCluster)]
  }

  func startMyClusterTrial() {
    do throws(ScenarioError) {
      let scenario = try state.own.cluster.scenario()
      state.overlays = [Overlay(.userCluster)]
      propose(scenario, heading: state.own.cluster.product.name)
    } catch { say(.error, error.message) }
  }

  func openMyCluster() {
    do throws(ScenarioError) {
      let scenario = try state.own.cluster.scenario()
      let name = ClusterName(state.own.cluster.product.name)
      open(scenario.configuration, scenario.name, as: name) { Timeline($0, of: scenario) }
    } catch { say(.error, error.message) }
  }

  func saveMyCluster() {
    var cluster = state.own.cluster
    save(named: cluster.name) { name in
      cluster.name = name
      return cluster.file
    }
  }

  /// Saves a scenario where `O` lists it. It gets a new name instead of replacing a different one.
  func save(named base: String, text: (String) throws(ScenarioError) -> String) {
    do {
      var (name, number) = (base, 1)
      while let existing = StateFolder.read("\(name).yaml"), try existing != text(name),
        number < 100
      {
        number += 1
        name = "\(base)-\(number)"
      }
      try StateFolder.write("\(name).yaml", text(name))
      say(.done, "saved as \(Self.location(of: name + ".yaml")); O lists it")
    } catch {
      let reason = (error as? Failure)?.message ?? (error as? ScenarioError)?.message
      say(.error, "not saved: \(reason ?? "\(error)")")
    }
  }
}
