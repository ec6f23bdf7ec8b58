// The traffic of traffic.py on ns-3's IEEE 802.15.4 model (lr-wpan), with the defaults of its unslotted CSMA-CA.
//
// Standard input: pattern, rate, duration, end, payload, noise, weakest signal, seed and the number of nodes; then x and y
// of each node; then the origin of each flood. Output: messages offered and delivered, the sum of their delays, and the
// CPU seconds of setting up and of playing. With an argument it describes the build of ns-3 instead.
#include <ns3/core-module.h>
#include <ns3/lr-wpan-module.h>
#include <ns3/mobility-module.h>
#include <ns3/propagation-module.h>
#include <ns3/single-model-spectrum-channel.h>
#include <ns3/version-defines.h>

#include <cmath>
#include <ctime>
#include <dlfcn.h>
#include <iostream>
#include <sstream>
#include <unordered_map>
#include <vector>

using namespace ns3;

// Ringcast's defaults.
const double TX_DBM = 0, PATH_LOSS_DB = 55, EXPONENT = 2.4, CARRIER_SENSE_DBM = -95;
const int QUEUE = 64;
// ns-3 calls the channel busy 10 dB above its fixed sensitivity, so all powers get this offset.
const double OFFSET_DB = -106.58 + 10 - CARRIER_SENSE_DBM;
const int RADIO_CHANNEL = 11, PAN_ID = 7, BROADCAST = 0xffff;

struct Message {
    int origin, number;
    Time offered;
};

static Mac16Address address(int node) {
    uint8_t big_endian[2] = {uint8_t(node / 256), uint8_t(node % 256)};
    Mac16Address result;
    result.CopyFrom(big_endian);
    return result;
}

static Ptr<SpectrumValue> scaled(Ptr<SpectrumValue> spectrum, double dbm) {
    double in_channel_w = LrWpanSpectrumValueHelper::TotalAvgPower(spectrum, RADIO_CHANNEL);
    *spectrum *= 1e-3 * std::pow(10.0, (dbm + OFFSET_DB) / 10) / in_channel_w;
    return spectrum;
}

struct Experiment {
    std::string pattern;
    double rate_per_s, duration_s, end_s, noise_dbm, weakest_dbm, delay_s = 0;
    int payload_bytes, seed, nodes;
    long offered = 0, delivered = 0;
    std::vector<Ptr<LrWpanMac>> macs;
    std::vector<int> latest;  // the highest number received: by node; under unicast by sender
    std::unordered_map<uint64_t, Message> messages;  // by the id of the packet, which its copies keep
    Ptr<UniformRandomVariable> random;

    void read(std::istream& in) {
        in >> pattern >> rate_per_s >> duration_s >> end_s >> payload_bytes >> noise_dbm >> weakest_dbm >> seed >> nodes;
        RngSeedManager::SetRun(seed);
        random = CreateObject<UniformRandomVariable>();
        latest.resize(nodes);
        auto path_loss = CreateObject<LogDistancePropagationLossModel>();
        path_loss->SetAttribute("ReferenceLoss", DoubleValue(PATH_LOSS_DB));
        path_loss->SetAttribute("Exponent", DoubleValue(EXPONENT));
        auto air = CreateObject<SingleModelSpectrumChannel>();
        air->SetAttribute("MaxLossDb", DoubleValue(TX_DBM - weakest_dbm));
        air->AddPropagationLossModel(path_loss);
        air->SetPropagationDelayModel(CreateObject<ConstantSpeedPropagationDelayModel>());
        for (int v = 0; v < nodes; v++) {
            Vector position;
            in >> position.x >> position.y;
            add_node(v, position, air);
        }
        for (int origin, number = 1; in >> origin; number++)
            Simulator::Schedule(Seconds(number / rate_per_s), &Experiment::offer, this, origin, number);
        for (int v = pattern == "chain" ? nodes - 1 : 1; v < nodes && pattern != "flood"; v++)
            plan(v, 1);
    }

    void add_node(int v, Vector position, Ptr<SpectrumChannel> air) {
        auto device = CreateObject<LrWpanNetDevice>();
        device->SetChannel(air);
        CreateObject<Node>()->AddDevice(device);
        auto standing = CreateObject<ConstantPositionMobilityModel>();
        standing->SetPosition(position);
        LrWpanSpectrumValueHelper helper;
        device->GetPhy()->SetMobility(standing);
        device->GetPhy()->SetTxPowerSpectralDensity(scaled(helper.CreateTxPowerSpectralDensity(0, RADIO_CHANNEL), TX_DBM));
        device->GetPhy()->SetNoisePowerSpectralDensity(scaled(helper.CreateNoisePowerSpectralDensity(RADIO_CHANNEL), noise_dbm));
        macs.push_back(device->GetMac());
        macs[v]->SetPanId(PAN_ID);
        macs[v]->SetShortAddress(address(v));
        macs[v]->SetTxQMaxSize(QUEUE);
        macs[v]->SetMcpsDataIndicationCallback(MakeBoundCallback(&Experiment::on_frame, this, v));
    }

    void plan(int v, int number) {
        double gap_s = random->GetValue() * 2 / rate_per_s;
        if (Simulator::Now().GetSeconds() + gap_s < duration_s)
            Simulator::Schedule(Seconds(gap_s), &Experiment::offer, this, v, number);
    }

    void offer(int v, int number) {
        offered++;
        send(v, {v, number, Simulator::Now()});
        if (pattern == "flood")
            latest[v] = number;
        else
            plan(v, number + 1);
    }

    void send(int v, Message message) {
        int to = pattern == "unicast" ? 0 : pattern == "chain" ? v - 1 : BROADCAST;
        McpsDataRequestParams request;
        request.m_dstPanId = PAN_ID;
        request.m_dstAddr = address(to);
        request.m_txOptions = to == BROADCAST ? TX_OPTION_NONE : TX_OPTION_ACK;
        auto packet = Create<Packet>(payload_bytes);
        messages[packet->GetUid()] = message;
        macs[v]->McpsDataRequest(request, packet);
    }

    static void on_frame(Experiment* self, int v, McpsDataIndicationParams, Ptr<Packet> packet) {
        self->receive(v, self->messages.at(packet->GetUid()));
    }

    // ns-3 passes on the copies of a frame whose ACK was lost.
    void receive(int v, Message message) {
        bool floods = pattern == "flood", relays = floods || (pattern == "chain" && v > 0);
        int& highest = latest[relays ? v : message.origin];
        if ((v > 0 && !relays) || message.number <= highest)
            return;
        highest = message.number;
        if (floods || v == 0) {
            delivered++;
            delay_s += (Simulator::Now() - message.offered).GetSeconds();
        }
        if (relays)
            Simulator::ScheduleNow(&Experiment::send, this, v, message);
    }
};

// A line each: version, build profile, whether the library can log, its file.
static void describe() {
    std::ostringstream log;
    auto terminal = std::clog.rdbuf(log.rdbuf());
    LogComponentEnable("LrWpanSpectrumValueHelper", LOG_LEVEL_ALL);
    LrWpanSpectrumValueHelper().CreateTxPowerSpectralDensity(0, RADIO_CHANNEL);
    std::clog.rdbuf(terminal);
    Dl_info library;
    dladdr(reinterpret_cast<void*>(&LrWpanMac::GetTypeId), &library);
    std::cout << NS3_VERSION_MAJOR << "." << NS3_VERSION_MINOR << "\n" << NS3_VERSION_BUILD_PROFILE << "\n"
              << !log.str().empty() << "\n" << library.dli_fname << "\n";
}

static double cpu_s() { return double(std::clock()) / CLOCKS_PER_SEC; }

int main(int argc, char**) {
    if (argc > 1) {
        describe();
        return 0;
    }
    double start = cpu_s();
    Experiment experiment;
    experiment.read(std::cin);
    Simulator::Stop(Seconds(experiment.end_s));
    double ready = cpu_s();
    Simulator::Run();
    std::cout.precision(12);
    std::cout << experiment.offered << " " << experiment.delivered << " " << experiment.delay_s << " "
              << ready - start << " " << cpu_s() - ready << "\n";
    Simulator::Destroy();
}
